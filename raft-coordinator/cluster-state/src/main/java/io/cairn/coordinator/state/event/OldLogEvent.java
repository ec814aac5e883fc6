package io.cairn.coordinator.state.event;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.List;

/** The steps by which a cluster recovers from a log that was restored from an old copy. */
public sealed interface OldLogEvent extends Event {

  /** The leader has found traces of decisions that its log lacks. */
  @Field(value = 71, level = RuleLevel.OLD_LOGS)
  record OldLogFound(@Field(1) String evidence) implements OldLogEvent {
    public OldLogFound {
      evidence = Text.reason(evidence);
    }
  }

  /**
   * Replaces the checkpoints of a job, which the log need not know, with those in the blob store.
   *
   * @param checkpoints the job's newest checkpoint and its savepoints, as far as there are any
   */
  @Field(value = 72, level = RuleLevel.OLD_LOGS)
  record CheckpointsAdopted(@Field(1) JobId job, @Field(2) List<AdoptedCheckpoint> checkpoints)
      implements OldLogEvent {
    public CheckpointsAdopted {
      checkpoints = List.copyOf(checkpoints);
    }
  }

  /**
   * What the metadata file of a checkpoint says.
   *
   * @param acks the checkpoint's ids, and the handle of each task in task order
   * @param savepoint the savepoint's name; empty for other checkpoints
   */
  record AdoptedCheckpoint(
      @Field(1) JobSpec spec,
      @Field(2) CheckpointEvent.AckRun acks,
      @Field(3) CheckpointKind kind,
      @Field(4) String savepoint,
      @Field(5) long requestedWallMillis,
      @Field({6, 7}) CounterFloors floors,
      @Field({8, 9}) MetadataStamp metadata,
      @Field(value = 10, level = RuleLevel.NEWER_SAVEPOINTS) boolean servesRestarts) {}

  /**
   * The leader has gone through the jobs in the blob store.
   *
   * @param obstacle empty if all have adopted their checkpoints. Otherwise the leader tries again
   * @param deleted the checkpoints and savepoints that are COMPLETED in the log, but whose metadata
   *     the store lacks, because lost entries have deleted them
   */
  @Field(value = 73, level = RuleLevel.OLD_LOGS)
  record AdoptionEnded(@Field(1) String obstacle, @Field(2) List<DeletedCheckpoint> deleted)
      implements OldLogEvent {
    public AdoptionEnded {
      obstacle = Text.reason(obstacle);
      deleted = List.copyOf(deleted);
    }
  }

  /** A checkpoint or savepoint that was deleted after the log was copied. */
  record DeletedCheckpoint(@Field(1) JobId job, @Field(2) CheckpointId checkpoint) {}

  /** A user lets the held jobs continue. */
  @Field(value = 74, level = RuleLevel.OLD_LOGS, feature = "continuing after a restored log")
  record JobsContinued(@Field(1) String requestId, @Field(2) String who)
      implements OldLogEvent, Asked {
    public JobsContinued {
      Text.name("request id", requestId);
      Text.name("who", who);
    }
  }
}
