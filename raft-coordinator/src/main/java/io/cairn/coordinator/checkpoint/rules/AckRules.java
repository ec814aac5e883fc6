package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.snapshot.Ack;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotPhase;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotStats;
import io.cairn.coordinator.checkpoint.snapshot.TaskProgress;
import io.cairn.coordinator.checkpoint.snapshot.TaskRows;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.CheckpointTally;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobFiles;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.Attempt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the acks of a checkpoint. Applying several acks in one event gives the same state
 * as applying them one by one. One event is cheaper, however, because the states of the checkpoint,
 * the job and the cluster are copied only once. The cost does not depend on the job's number of
 * tasks. An instance serves a single call on one thread.
 *
 * <p>An ack names the segments that hold the task's snapshot. A segment is a file in the blob
 * store, and it is live while a checkpoint refers to it.
 */
final class AckRules {
  private final ClusterState state;
  private final JobState job;
  private final CheckpointState open;
  private final TaskRows.Edit rows;
  private int newlyReported;
  private long stateBytes;
  private SnapshotStats measured = SnapshotStats.NONE;
  private SegmentSet segments;
  private JobFiles files;
  private @Nullable List<SegmentPath> held;
  private int accepted;

  private AckRules(ClusterState state, JobState job, CheckpointState open, int size) {
    this.state = state;
    this.job = job;
    this.open = open;
    this.rows = open.tasks().edit(size);
    this.segments = open.segments();
    this.files = job.files();
  }

  /**
   * Applies the acks. The event is accepted if at least one ack is accepted. Otherwise the outcome
   * says why the last ack was refused.
   */
  static Verdict acknowledge(ClusterState state, CheckpointEvent.Acked event) {
    JobState job = state.job(event.job());
    CheckpointState open = job == null ? null : job.checkpoint(event.checkpoint());
    Verdict last = Verdict.ignored(state, "no such checkpoint");
    if (job == null || open == null) {
      return last;
    }
    AckRules rules = new AckRules(state, job, open, event.acks().size());
    for (Ack ack : event.acks()) {
      Verdict refusal = rules.take(event.attempt(), ack);
      last = refusal == null ? last : refusal;
    }
    return rules.accepted == 0 ? last : Verdict.accepted(rules.next());
  }

  /** Applies one ack. Returns why it was refused, or null if it was accepted. */
  // Segment lists are compared by identity. At worst, an equal list is checked a second time.
  @SuppressWarnings("ReferenceEquality")
  private @Nullable Verdict take(Attempt attempt, Ack ack) {
    Attempt taking = CheckpointRules.taking(job, open, attempt, ack.task());
    String foreign = CheckpointRules.foreign(open, taking, ack.task());
    if (foreign != null) {
      return Verdict.ignored(state, foreign);
    }
    TaskProgress known = rows.get(ack.task());
    if (isKnown(known)) {
      return Verdict.ignored(state, "acknowledged already");
    }
    if (ack.handle().segments() != held) {
      String strange = strangeSegment(attempt, ack);
      if (strange != null) {
        return Verdict.invalid(state, strange);
      }
      hold(ack.handle().segments());
    }
    newlyReported += known == null ? 1 : 0;
    stateBytes += ack.handle().stateBytes();
    measured = measured.and(ack.stats());
    rows.put(row(known, ack));
    accepted++;
    return null;
  }

  /** Returns whether the task has already acknowledged, so that a second ack must not count. */
  private static boolean isKnown(@Nullable TaskProgress known) {
    return known != null && known.isAcked();
  }

  private static TaskProgress row(@Nullable TaskProgress known, Ack ack) {
    return new TaskProgress(
        ack.task(),
        SnapshotPhase.ACKED,
        known != null && known.localLogged(),
        ack.handle(),
        ack.stats());
  }

  /**
   * Returns why the ack names an unacceptable segment, or null if it names none. A segment must be
   * live, or must have been written for this checkpoint. Any other segment could be deleted at any
   * moment.
   */
  private @Nullable String strangeSegment(Attempt attempt, Ack ack) {
    for (SegmentPath path : ack.handle().segments()) {
      boolean own = path.isWrittenFor(open.id(), attempt);
      if (open.kind().isSavepoint() && !own) {
        return path + " was not written for savepoint " + open.id() + ", which is self-contained";
      }
      if (files.missing().contains(path)) {
        return path + " is missing in the blob store";
      }
      if (!files.isLive(path) && (!own || files.condemned().contains(path))) {
        return path + " neither lives nor was written for checkpoint " + open.id();
      }
    }
    return null;
  }

  /**
   * Protects the segments from deletion. The list is remembered so that it is not processed again,
   * because the acks in one event often share the same list object. A savepoint's segments are not
   * tracked, because the savepoint's directory is deleted as a whole.
   */
  private void hold(List<SegmentPath> paths) {
    for (SegmentPath path : paths) {
      if (!open.kind().isSavepoint() && !segments.contains(path)) {
        segments = segments.plus(path);
        files = files.plusHolder(path);
      }
    }
    held = paths;
  }

  private ClusterState next() {
    CheckpointStatus to =
        open.acks() + accepted == open.taskCount()
            ? CheckpointStatus.COMMITTING
            : CheckpointStatus.EXECUTING;
    CheckpointTally tally = open.tally().plusAcks(newlyReported, accepted, stateBytes, measured);
    CheckpointState now = open.withRows(to, tally, rows.done(), segments);
    return state.with(job.withFiles(files).with(now));
  }
}
