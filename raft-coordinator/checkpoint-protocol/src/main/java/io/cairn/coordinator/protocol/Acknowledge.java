package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.Refusal.Reason;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tasks report that their snapshots are durable. The checkpoint holds the segments that they name,
 * and the last ack makes it COMMITTING.
 *
 * <p>Several acks in one command give the same state as one command for each, but the state is
 * copied only once. The cost does not depend on the job's number of tasks. The command is accepted
 * if at least one ack is. Otherwise the refusal is that of the last ack.
 */
public record Acknowledge(CheckpointId id, Attempt sender, List<Ack> acks, TaskAttempts runs)
    implements Command {
  @Override
  public StepResult step(JobCheckpoints state, long nowMillis) {
    CheckpointState open = state.get(id);
    Refusal last = new Refusal(Reason.UNKNOWN_CHECKPOINT, id, AbortCause.NO_TASK, null);
    if (open == null) {
      return StepResult.refused(state, last);
    }
    Collector collector = new Collector(this, state.files(), open);
    for (Ack ack : acks) {
      Refusal refusal = collector.take(ack);
      last = refusal == null ? last : refusal;
    }
    return collector.accepted == 0
        ? StepResult.refused(state, last)
        : StepResult.to(state.withFiles(collector.files).with(collector.checkpoint()));
  }

  /** Gathers the acks of one command. */
  private static final class Collector {
    private final Acknowledge command;
    private final CheckpointState open;
    private final TaskRows.Edit rows;
    private JobFiles files;
    private SegmentSet segments;
    private int accepted;
    private int newlyReported;
    private long stateBytes;
    private SnapshotStats measured = SnapshotStats.NONE;

    /** The list that was last checked and held. The acks of one agent often share their list. */
    private @Nullable List<SegmentPath> held;

    Collector(Acknowledge command, JobFiles files, CheckpointState open) {
      this.command = command;
      this.open = open;
      this.rows = open.tasks().edit(command.acks.size());
      this.files = files;
      this.segments = open.segments();
    }

    /** Applies one ack. Returns why it was refused, or null if it was accepted. */
    @SuppressWarnings("ReferenceEquality") // at worst, an equal list is checked a second time
    @Nullable Refusal take(Ack ack) {
      Refusal foreign = open.fence(command.sender, ack.task(), command.runs);
      if (foreign != null) {
        return foreign;
      }
      TaskProgress known = rows.get(ack.task());
      if (known != null && known.isAcked()) {
        return new Refusal(Reason.REPEATED, open.id(), ack.task(), null);
      }
      if (ack.handle().segments() != held) {
        for (SegmentPath path : ack.handle().segments()) {
          Reason unfit = unfit(path);
          if (unfit != null) {
            return new Refusal(unfit, open.id(), ack.task(), path);
          }
        }
        hold(ack.handle().segments());
      }
      accepted++;
      newlyReported += known == null ? 1 : 0;
      stateBytes += ack.handle().stateBytes();
      measured = measured.and(ack.stats());
      boolean local = known != null && known.localLogged();
      rows.put(new TaskProgress(ack.task(), SnapshotPhase.ACKED, local, ack.handle(), ack.stats()));
      return null;
    }

    /**
     * A segment must be held by a checkpoint, or must have been written for this one. Any other
     * segment may already have been condemned, and a former leader could delete it at any moment.
     */
    private @Nullable Reason unfit(SegmentPath path) {
      boolean own = path.isWrittenFor(open.id(), command.sender);
      if (open.kind().isSavepoint() && !own) {
        return Reason.NOT_SELF_CONTAINED;
      }
      if (files.missing().contains(path)) {
        return Reason.MISSING_SEGMENT;
      }
      boolean safe = files.isLive(path) || (own && !files.condemned().contains(path));
      return safe ? null : Reason.UNPROTECTED_SEGMENT;
    }

    /** A savepoint holds no segments, because its directory is deleted as a whole. */
    private void hold(List<SegmentPath> paths) {
      for (SegmentPath path : paths) {
        if (!open.kind().isSavepoint() && !segments.contains(path)) {
          segments = segments.plus(path);
          files = files.plusHolder(path);
        }
      }
      held = paths;
    }

    CheckpointState checkpoint() {
      boolean all = open.acks() + accepted == open.taskCount();
      return open.withProgress(
          all ? CheckpointStatus.COMMITTING : CheckpointStatus.EXECUTING,
          open.tally().plusAcks(newlyReported, accepted, stateBytes, measured),
          rows.done(),
          segments);
    }
  }
}
