package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CommittedOutput;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides from which state a job continues its name, according to the {@link NameHistory}. Where
 * that would repeat or lose output, the request is refused, and the refusal names the option with
 * which a user accepts that. The rules apply from format level {@value RuleLevel#NAME_HISTORY} on.
 */
public final class Continuation {
  /**
   * Stands for the root of the blob store in a refusal. The replicated state does not know that
   * root, so the leader fills it in.
   */
  public static final String STORE = "STORE";

  private Continuation() {}

  /** Finds the origin of a job that is submitted without a savepoint. */
  public static RestoreRules.Resolved resolve(ClusterState state, JobSpec spec, RestoreWish wish) {
    NameHistory history = NameHistory.of(state, spec.name());
    String refusal = refusal(history, wish.older());
    if (refusal != null) {
      return RestoreRules.Resolved.refused(Outcome.Code.CONFLICT, refusal);
    }
    List<NameHistory.Stored> matching = history.matching();
    NameHistory.Stored from = matching.isEmpty() ? history.newestOlder() : matching.get(0);
    if (from == null) {
      return RestoreRules.withoutState(wish);
    }
    JobState last = history.last();
    RestoreOrigin before = last == null ? null : last.savepoints().origin();
    return before != null && from.is(before.job(), before.savepoint())
        ? RestoreRules.asBefore(state, from, before, spec, wish)
            .leavingTransactions(before.leavesTransactions())
        : RestoreRules.from(state, from, spec.graph(), wish);
  }

  /**
   * Returns why a name cannot be continued without a savepoint, or null if it can.
   *
   * @param older whether the user accepts an older state
   */
  public static @Nullable String refusal(NameHistory history, boolean older) {
    CommittedOutput output = history.output();
    if (output == null) {
      return null;
    }
    if (output.endOfInput()) {
      return output.job()
          + " of this name came to the end of its input, so there is nothing to continue; to"
          + " repeat its output, begin afresh with --fresh, or choose another name";
    }
    JobState source = history.source();
    if (source != null && source.draining() && !older) {
      return output.job()
          + " of this name was told to end its input, so its state may hold the final watermark,"
          + " after which every record is late; --older accepts that. --fresh starts without"
          + " state, and repeats all output";
    }
    ForeignCheckpoint imported = history.pendingImport();
    if (imported != null && !older) {
      return ("the last job of this name began from an import and completed no checkpoint; continue"
              + " with 'cairn job restore %s/%s'. --older undoes the import, so erased keys"
              + " return")
          .formatted(imported.store().replaceFirst("/+$", ""), imported.directory());
    }
    if (!history.matching().isEmpty() || (older && history.newestOlder() != null)) {
      return null;
    }
    String fresh = "--fresh starts without state, and repeats all output";
    if (!output.clusterId().equals(history.state().clusterId())) {
      return ("the last job of this name was restored from another cluster and has no completed"
              + " checkpoint of its own; restore it again. %s")
          .formatted(fresh);
    }
    if (source == null) {
      return ("the cluster has forgotten %s, up to whose checkpoint %s this name has committed"
              + " output; continue with 'cairn job restore %s/jobs/%d --name %s'. %s")
          .formatted(
              output.job(),
              output.checkpoint(),
              STORE,
              output.job().value(),
              history.name(),
              fresh);
    }
    CheckpointState deleted = source.checkpoint(output.checkpoint());
    String gone =
        "this name has committed output up to %s %s of %s, which has been deleted"
            .formatted(
                deleted != null && deleted.kind().isSavepoint() ? "savepoint" : "checkpoint",
                output.checkpoint(),
                output.job());
    NameHistory.Stored left = history.newestOlder();
    return left == null
        ? gone + ", and no older state is left. " + fresh
        : gone
            + "; continuing from %s would repeat output, which --older accepts. %s"
                .formatted(left.shown(), fresh);
  }

  /**
   * Returns why a job that is restored from files would not continue its name exactly, or null if
   * it would. A newer checkpoint of the same job is exact, because the restored job commits it.
   */
  public static @Nullable String mismatch(NameHistory history, ForeignCheckpoint from) {
    CommittedOutput output = history.output();
    if (output == null) {
      return null;
    }
    int order = from.checkpoint().compareTo(output.checkpoint());
    if (order >= 0 && output.isOf(from.clusterId(), from.job())) {
      return history.pendingImport() == null || history.isImport(from)
          ? null
          : "the last job of this name began from an import, so restoring its original undoes the"
              + " import, and erased keys return";
    }
    return ("this name has committed output up to checkpoint %s of %s,"
            + " so restoring checkpoint %s of %s %s")
        .formatted(
            output.checkpoint(),
            output.job(),
            from.checkpoint(),
            from.job(),
            order < 0
                ? "repeats output"
                : "loses the output in between, unless another job has committed it");
  }
}
