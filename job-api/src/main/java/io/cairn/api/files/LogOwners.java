package io.cairn.api.files;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.SinceLevel;
import io.cairn.api.TaskContext;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which parallel instance of a source reads a log, for sources that follow logs as {@code
 * tail -F} does. Only the task's thread may use this class.
 *
 * <p>Under the <em>family rule</em>, the instance is chosen by the {@linkplain LogNames#family
 * family} of the log's name, which is the name without any date or rotation number. So {@code
 * app.log} and {@code app-2026-12-01.log} always go to the same instance, whether or not both
 * exist.
 *
 * <p>Releases up to 0.3.0 chose the instance by the whole name. A running job cannot simply switch
 * from this old rule, because each instance is restored with only its own read positions. A job
 * that began under the old rule therefore keeps that rule until the source runs once with
 * parallelism 1. Under the old rule, every instance remembers the names of all logs, in order to
 * know which log a dated file belongs to.
 */
final class LogOwners {

  /**
   * This entry in the stored list means that the family rule applies. No file can have this name.
   */
  private static final String BY_FAMILY = "/";

  /**
   * The maximum number of remembered names. At this limit, they take a few hundred kilobytes in a
   * checkpoint.
   */
  private static final int MOST_NAMES = 10_000;

  private final TaskContext context;
  private final @Nullable OperatorState<String> kept;
  private final boolean fresh;
  private final boolean byFamily;
  private final Set<String> remembered = new TreeSet<>();

  /**
   * Restores the rule from the task's state.
   *
   * @param hasPositions whether the checkpoint has a position in any file
   */
  LogOwners(TaskContext context, boolean hasPositions) {
    this.context = context;
    this.kept =
        context.formatLevel() < SinceLevel.LOG_OWNERS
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

  /** Returns whether the source starts without a checkpoint. */
  boolean isFresh() {
    return fresh;
  }

  boolean isOwn(String log) {
    String key = byFamily ? LogNames.family(log) : log;
    return Math.floorMod(key.hashCode(), context.parallelism()) == context.instance();
  }

  /** Remembers the logs in a listing, including those of other instances. */
  void remember(Collection<String> logs) {
    for (String log : logs) {
      if (!byFamily && remembered.size() < MOST_NAMES && LogNames.family(log).equals(log)) {
        remembered.add(log);
      }
    }
  }

  /** Returns the remembered names of logs. There are none under the family rule. */
  Set<String> remembered() {
    return remembered;
  }

  /** Writes the rule and the names to the state, for the next checkpoint. */
  void keep() {
    if (kept != null) {
      kept.set(byFamily ? List.of(BY_FAMILY) : List.copyOf(remembered));
    }
  }
}
