package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;

/**
 * One thing that the leader should do. Every action is safe to repeat, even by a coordinator that
 * is no longer the leader.
 */
public sealed interface Action {
  /** Returns the key that identifies the action. */
  ActionKey key();

  /** Proposes an event to the log. */
  record Propose(ActionKey key, Event event) implements Action {}

  /**
   * Writes a log entry without events. Its only effect is to advance the clock in the replicated
   * state, which measures timeouts.
   */
  record Tick(ActionKey key) implements Action {}

  /**
   * Writes the metadata file of a fully acknowledged checkpoint under a temporary name, the pending
   * name. It then records in the log that the file is durable.
   */
  record WritePending(ActionKey key, JobId job, CheckpointId checkpoint) implements Action {}

  /**
   * Publishes a COMPLETED checkpoint by renaming its metadata file from the pending name to the
   * final name.
   */
  record Publish(ActionKey key, JobId job, CheckpointId checkpoint) implements Action {}

  /**
   * Deletes files that no checkpoint needs any more. It deletes the metadata files first, and then
   * the segments, which are the files with snapshot data. Finally it records the deletion in the
   * log.
   */
  record Delete(
      ActionKey key, JobId job, List<CheckpointId> checkpoints, List<SegmentPath> segments)
      implements Action {
    /** Copies the lists. */
    public Delete {
      checkpoints = List.copyOf(checkpoints);
      segments = List.copyOf(segments);
    }
  }

  /** Marks in the store what the job's next attempt will roll back. */
  record Mark(ActionKey key, JobId job, GivenUp ids) implements Action {}

  /**
   * Transfers the leadership to another coordinator, because that coordinator may be able to reach
   * agents that this one cannot reach.
   */
  record HandOver(ActionKey key) implements Action {}

  /** Calls the method of {@code cases} that handles this kind of action. */
  default <R> R match(Cases<R> cases) {
    if (this instanceof Propose propose) {
      return cases.propose(propose);
    } else if (this instanceof Tick tick) {
      return cases.tick(tick);
    } else if (this instanceof WritePending pending) {
      return cases.writePending(pending);
    } else if (this instanceof Publish publish) {
      return cases.publish(publish);
    } else if (this instanceof Delete delete) {
      return cases.delete(delete);
    } else if (this instanceof Mark mark) {
      return cases.mark(mark);
    }
    return cases.handOver((HandOver) this);
  }

  /**
   * Has one method for each kind of action, so that a forgotten kind is a compile error.
   *
   * @param <R> the type of the result
   */
  interface Cases<R> {
    /** See {@link Propose}. */
    R propose(Propose action);

    /** See {@link Tick}. */
    R tick(Tick action);

    /** See {@link WritePending}. */
    R writePending(WritePending action);

    /** See {@link Publish}. */
    R publish(Publish action);

    /** See {@link Delete}. */
    R delete(Delete action);

    /** See {@link Mark}. */
    R mark(Mark action);

    /** See {@link HandOver}. */
    R handOver(HandOver action);
  }
}
