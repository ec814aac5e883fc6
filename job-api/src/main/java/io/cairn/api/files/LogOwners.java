package io.cairn.api.files;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Says which instance reads a log. Of the task's thread.
 *
 * <p>The rule goes by the {@linkplain LogNames#family family} of a name, so {@code app.log} and
 * {@code app-2026-12-01.log} have one reader, whichever of them exist at the moment.
 *
 * <p>Releases up to 0.3.0 go by the whole name, and an instance is restored with its own positions
 * only. So a job that has begun under that rule keeps it until it runs with one instance. All its
 * instances remember the names of all logs instead, to know whose a dated file is.
 */
final class LogOwners {
  private static final int FORMAT_LEVEL = 7;

  /** Marks the rule by families in the list. No file can have this name. */
  private static final String BY_FAMILY = "/";

  /** So many names are a few hundred kilobytes in a checkpoint. */
  private static final int MOST_NAMES = 10_000;

  private final TaskContext context;
  private final @Nullable OperatorState<String> kept;
  private final boolean fresh;
  private final boolean byFamily;
  private final Set<String> remembered = new TreeSet<>();

  /**
   * @param hasPositions whether the checkpoint knows any file
   */
  LogOwners(TaskContext context, boolean hasPositions) {
    this.context = context;
    this.kept =
        context.formatLevel() < FORMAT_LEVEL
            ? null
            : context.operatorState(
                "tailed-logs", Serializers.string(), OperatorState.Redistribution.UNION);
    List<String> restored = kept == null ? List.of() : kept.get();
    this.fresh = context.restored().isEmpty() && !hasPositions && restored.isEmpty();
    this.byFamily =
        kept != null && (fresh || context.parallelism() == 1 || restored.contains(BY_FAMILY));
    if (!byFamily) {
      remember(restored);
    }
  }

  /** Whether the source starts from nothing. */
  boolean isFresh() {
    return fresh;
  }

  boolean isOwn(String log) {
    String key = byFamily ? LogNames.family(log) : log;
    return Math.floorMod(key.hashCode(), context.parallelism()) == context.instance();
  }

  /** Notes the logs of a listing, those of other instances too. */
  void remember(Collection<String> logs) {
    for (String log : logs) {
      if (!byFamily && remembered.size() < MOST_NAMES && LogNames.family(log).equals(log)) {
        remembered.add(log);
      }
    }
  }

  /** Logs that have existed, as far as this instance must know of them without reading them. */
  Set<String> remembered() {
    return remembered;
  }

  /** Makes it part of the next checkpoint. */
  void keep() {
    if (kept != null) {
      kept.set(byFamily ? List.of(BY_FAMILY) : List.copyOf(remembered));
    }
  }
}
