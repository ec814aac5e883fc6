package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The next state while one command builds it, with the effects so far. These are the only ways in
 * which a checkpoint is decided or subsumed, and in which a file is condemned. An instance serves
 * one call on one thread.
 */
final class Draft {
  private final long nowMillis;
  private final List<StepResult.Effect> effects = new ArrayList<>();
  private JobCheckpoints state;

  Draft(JobCheckpoints state, long nowMillis) {
    this.state = state;
    this.nowMillis = nowMillis;
  }

  void complete(CheckpointState open, MetadataStamp metadata) {
    CheckpointState completed = open.completed(nowMillis, metadata);
    state = state.with(completed);
    effects.add(new StepResult.Completed(completed));
  }

  /** Sets the checkpoint that a restart restores, and up to which the sinks commit. */
  void restoreFrom(CheckpointId id) {
    state = state.withNewestCompleted(id);
  }

  void abort(CheckpointState open, AbortCause cause) {
    CheckpointState aborted = release(open.aborted(nowMillis, cause));
    releaseIfUnpinned(open.base());
    effects.add(new StepResult.Aborted(aborted));
  }

  void abortAll(Predicate<CheckpointState> which, AbortCause cause) {
    for (CheckpointState open : state.unfinished()) {
      if (which.test(open)) {
        abort(open, cause);
      }
    }
  }

  /** Aborts the checkpoints that would replace this restore point by an older one. */
  void abortOlder(CheckpointId point, String note) {
    abortAll(
        other -> other.kind().isProgress() && other.id().compareTo(point) < 0,
        AbortCause.of(AbortReason.NEWER_COMPLETION, note));
  }

  void retain(Retention retention) {
    for (CheckpointState old : retention.surplus(state)) {
      if (!retention.kept().test(old.id())) {
        subsume(old);
      }
    }
  }

  void subsume(CheckpointState completed) {
    state = state.with(completed.withStatus(CheckpointStatus.SUBSUMED));
    releaseIfUnpinned(completed.id());
    effects.add(new StepResult.Subsumed(state.existing(completed.id())));
  }

  /**
   * Releases the segments of a SUBSUMED checkpoint, unless an unfinished one builds on it. Tasks
   * may be taking snapshots that refer to these segments, and their acks have not arrived yet.
   */
  void releaseIfUnpinned(CheckpointId id) {
    CheckpointState base = state.get(id);
    if (base != null
        && base.status() == CheckpointStatus.SUBSUMED
        && state.unfinished().stream().noneMatch(open -> open.base().equals(id))) {
      release(base);
    }
  }

  private CheckpointState release(CheckpointState ended) {
    CheckpointState released = ended.withoutSegments();
    JobFiles files = state.files().minusHolders(ended.segments());
    state = state.withFiles(files).with(released);
    if (ended.segments().size() > 0) {
      List<SegmentPath> condemned =
          ended.segments().all().stream().filter(files.condemned()::contains).toList();
      effects.add(new StepResult.Released(released, condemned));
    }
    return released;
  }

  StepResult done() {
    return new StepResult(state, null, List.copyOf(effects));
  }
}
