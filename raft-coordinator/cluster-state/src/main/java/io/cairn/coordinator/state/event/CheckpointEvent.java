package io.cairn.coordinator.state.event;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.List;

/** An event about a job's checkpoints and savepoints, from the request to the deletion. */
public sealed interface CheckpointEvent extends Event {
  /**
   * A checkpoint is requested. Only a MANUAL checkpoint or a SAVEPOINT has a request id. If {@code
   * full} is set, the checkpoint is not incremental, so every task uploads all its state. If a
   * SAVEPOINT has an empty name, a name is generated.
   *
   * @param goalIntervalMillis the interval that the leader has chosen for the job's commit goal, or
   *     0 if it has chosen none
   * @param storesAcks whether the agents are to write their acks into their segments, if the
   *     checkpoint is still a frequent one
   */
  @Field(7)
  record CheckpointRequest(
      @Field(1) JobId job,
      @Field(2) CheckpointKind kind,
      @Field(3) String requestId,
      @Field(4) boolean full,
      @Field(5) String name,
      @Field(6) String who,
      @Field(value = 7, level = SinceLevel.CRITICAL_PATHS) long goalIntervalMillis,
      @Field(value = 8, level = SinceLevel.STORED_ACKS) boolean storesAcks)
      implements CheckpointEvent, OfJob {
    public CheckpointRequest {
      Text.asked(requestId, who);
      SavepointName.check(name);
      if (kind != CheckpointKind.SAVEPOINT && !(name.isEmpty() && who.isEmpty())) {
        throw new IllegalArgumentException("only a SAVEPOINT is requested by name, not " + kind);
      }
      if (full && kind != CheckpointKind.MANUAL) {
        throw new IllegalArgumentException("only a MANUAL checkpoint can be full, not " + kind);
      }
    }

    /** Requests a checkpoint, and leaves the interval as it is. */
    public CheckpointRequest(
        JobId job, CheckpointKind kind, String requestId, boolean full, String name, String who) {
      this(job, kind, requestId, full, name, who, 0, false);
    }

    /** Returns the same request for a checkpoint that stores its acks. */
    public CheckpointRequest storingAcks() {
      return new CheckpointRequest(job, kind, requestId, full, name, who, goalIntervalMillis, true);
    }

    /** Requests an incremental checkpoint that is not a savepoint. */
    public CheckpointRequest(JobId job, CheckpointKind kind, String requestId) {
      this(job, kind, requestId, false, "", "");
    }
  }

  /**
   * The job's reserved checkpoint has begun. The leader logs this with the first reports about it.
   *
   * @param goalIntervalMillis as in a {@link CheckpointRequest}
   */
  @Field(value = 85, level = SinceLevel.STORED_ACKS)
  record CheckpointBegun(
      @Field(1) JobId job, @Field(2) CheckpointId checkpoint, @Field(3) long goalIntervalMillis)
      implements CheckpointEvent, OfJob {}

  /** Something has happened at a task whose ack of this checkpoint has said that it was idle. */
  @Field(value = 86, level = SinceLevel.IDLE_JOBS)
  record TaskActive(@Field(1) JobId job, @Field(2) CheckpointId checkpoint)
      implements CheckpointEvent, OfJob {}

  /** An event that carries one or more acks for one checkpoint. */
  sealed interface Acked extends CheckpointEvent, OfJob {
    Attempt attempt();

    CheckpointId checkpoint();

    /** Returns the acks, which are applied one by one in this order. */
    List<Ack> acks();
  }

  /** A task acknowledges that its snapshot is durable in the blob store. */
  @Field(8)
  record CheckpointComplete(
      @Field(1) JobId job,
      @Field(2) Attempt attempt,
      @Field(3) int task,
      @Field(4) CheckpointId checkpoint,
      @Field(5) SnapshotHandle handle,
      @Field(6) SnapshotStats stats)
      implements Acked {
    @Override
    public List<Ack> acks() {
      return List.of(new Ack(task, handle, stats));
    }
  }

  /** Several acks of one agent for one checkpoint. {@code AckRunCodec} encodes them. */
  @Field(20)
  record AckRun(JobId job, Attempt attempt, CheckpointId checkpoint, List<Ack> acks)
      implements Acked {
    public AckRun {
      acks = List.copyOf(acks);
    }
  }

  /**
   * The metadata file of a COMMITTING checkpoint is durable under its temporary name.
   *
   * @param lacksReplicas whether the store has fewer replicas of it than it should
   * @param writeMillis how long the leader has needed to write it
   */
  @Field(9)
  record MetadataDurable(
      @Field(1) JobId job,
      @Field(2) CheckpointId checkpoint,
      @Field(3) long length,
      @Field(value = 4, fixed = true) int crc32c,
      @Field(value = 5, level = SinceLevel.COUNTED_REPLICAS) boolean lacksReplicas,
      @Field(value = 6, level = SinceLevel.CRITICAL_PATHS, ignorable = true) long writeMillis)
      implements CheckpointEvent, OfJob {

    /** Creates the event for a file that has all its replicas. */
    public MetadataDurable(JobId job, CheckpointId checkpoint, long length, int crc32c) {
      this(job, checkpoint, length, crc32c, false, 0);
    }

    /**
     * Creates the event for a checkpoint that needs no file, because its segments hold its acks.
     */
    public static MetadataDurable inSegments(JobId job, CheckpointId checkpoint) {
      MetadataStamp stamp = MetadataStamp.IN_SEGMENTS;
      return new MetadataDurable(job, checkpoint, stamp.length(), stamp.crc32c());
    }
  }

  /**
   * The leader or a user aborts a checkpoint. A user's abort has a request id and the user's name.
   * The leader's abort names the task whose ack is missing, or has {@link AbortCause#NO_TASK}. It
   * has {@code storeOutage} set if the leader blames a store.
   */
  @Field(10)
  record AbortCheckpoint(
      @Field(1) JobId job,
      @Field(2) CheckpointId checkpoint,
      @Field(3) AbortReason reason,
      @Field(4) String detail,
      @Field(value = 5, absent = AbortCause.NO_TASK) int task,
      @Field(6) String requestId,
      @Field(7) String who,
      @Field(value = 8, level = RuleLevel.STORE_OUTAGES, ignorable = true) boolean storeOutage)
      implements CheckpointEvent, OfJob {
    public AbortCheckpoint {
      detail = Text.reason(detail);
      task = Math.max(AbortCause.NO_TASK, task);
      Text.asked(requestId, who);
    }

    /** Creates an abort by the leader. */
    public AbortCheckpoint(
        JobId job, CheckpointId checkpoint, AbortReason reason, String detail, int task) {
      this(job, checkpoint, reason, detail, task, "", "", false);
    }

    /** Creates an abort by the leader that no single task caused. */
    public AbortCheckpoint(JobId job, CheckpointId checkpoint, AbortReason reason, String detail) {
      this(job, checkpoint, reason, detail, AbortCause.NO_TASK);
    }
  }

  /** A sink task has committed every transaction of checkpoints up to this one. */
  @Field(11)
  record SinkCommitted(
      @Field(1) JobId job,
      @Field(2) Attempt attempt,
      @Field(3) int task,
      @Field(4) CheckpointId checkpoint,
      @Field(value = 5, level = SinceLevel.CRITICAL_PATHS, ignorable = true) long commitMillis)
      implements CheckpointEvent, OfJob {
    /** Creates the event for a commit that took no measurable time. */
    public SinkCommitted(JobId job, Attempt attempt, int task, CheckpointId checkpoint) {
      this(job, attempt, task, checkpoint, 0);
    }
  }

  /** Checkpoints need these lost or damaged segments. An empty list means that all are intact. */
  @Field(value = 32, level = 5)
  record FilesMissing(@Field(1) JobId job, @Field(2) List<SegmentPath> segments)
      implements CheckpointEvent, OfJob {
    /** The most segments in one event. Others are reported once these are no longer missing. */
    public static final int MAX_SEGMENTS = 256;

    public FilesMissing {
      segments = List.copyOf(segments);
      if (segments.size() > MAX_SEGMENTS) {
        throw new IllegalArgumentException(segments.size() + " segments in one event");
      }
    }
  }

  /** The leader has deleted these unneeded segments and the metadata of these checkpoints. */
  @Field(12)
  record FilesDeleted(
      @Field(1) JobId job,
      @Field(2) List<SegmentPath> segments,
      @Field(3) List<CheckpointId> checkpoints)
      implements CheckpointEvent, OfJob {
    public FilesDeleted {
      segments = List.copyOf(segments);
      checkpoints = List.copyOf(checkpoints);
    }
  }

  /** A user deletes a savepoint. */
  @Field(15)
  record SavepointDeleted(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) String name, @Field(4) String who)
      implements CheckpointEvent, OfJob, Asked {
    public SavepointDeleted {
      Text.asked(requestId, who);
      SavepointName.check(name);
    }
  }

  /**
   * A user deletes retained checkpoints of a job that has ended. The job's savepoints stay.
   *
   * @param checkpoint the checkpoint to delete, or {@link CheckpointId#NONE} for all of them
   * @param force whether the user accepts that a name loses the state from which it would continue
   */
  @Field(value = 43, level = 13, feature = "deleting a checkpoint")
  record CheckpointsDeleted(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) CheckpointId checkpoint,
      @Field(4) boolean force)
      implements CheckpointEvent, Asked {
    /** Checks the bounds. */
    public CheckpointsDeleted {
      Text.name("request id", requestId);
    }
  }

  /**
   * A user reports the result of a job's backup. The copy is made outside the cluster, so this
   * event is all that the cluster knows of it. Repeating the event does no harm.
   */
  @Field(value = 45, level = 13, feature = "recording a backup")
  record BackupEnded(@Field(1) JobId job, @Field(2) boolean succeeded) implements CheckpointEvent {}
}
