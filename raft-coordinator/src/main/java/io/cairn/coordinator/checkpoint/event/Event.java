package io.cairn.coordinator.checkpoint.event;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.checkpoint.setting.SalvageWait;
import io.cairn.coordinator.checkpoint.setting.Setting;
import io.cairn.coordinator.checkpoint.snapshot.Ack;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotHandle;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotStats;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.BadRecordOverride;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.ForeignCheckpoint;
import io.cairn.coordinator.checkpoint.state.JobScale;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.state.RestoreWish;
import io.cairn.coordinator.checkpoint.state.SavepointName;
import io.cairn.coordinator.checkpoint.state.Scaling;
import io.cairn.coordinator.checkpoint.state.StopMode;
import io.cairn.coordinator.checkpoint.state.UpgradeRequest;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Pools;
import io.cairn.coordinator.checkpoint.value.Reserved;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import io.cairn.coordinator.checkpoint.value.TaskPhase;
import io.cairn.coordinator.checkpoint.value.Text;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An event in the Raft log. {@code Dispatch} maps each kind of event to its rule, and the rule
 * allocates any new ids. The constructors check bounds and shorten long reasons. An event that does
 * not fit the current state is rejected by its rule. Events are immutable.
 *
 * <p>{@code docs/architecture.md} defines terms such as incarnation, attempt, segment and salvage.
 */
@Reserved("19, 21, 24 to 27, 29, 44, 49 to 70")
public sealed interface Event
    permits Event.OfJob,
        AgentEvent,
        HealthEvent,
        MemberEvent,
        OldLogEvent,
        TimelineEvent,
        BackupEnded,
        CheckpointsDeleted,
        JobHeld,
        AgentKilled,
        Event.Bootstrap,
        Event.SubmitJob,
        Event.RestoreJob {
  /** An event about a job that already exists. */
  sealed interface OfJob extends Event {
    /** Returns the job's id. */
    JobId job();
  }

  /** The events in {@link VersionEvent}, which need this link to stand in a file of their own. */
  sealed interface OfVersions extends OfJob permits VersionEvent {}

  /** An event that carries one or more acks for one checkpoint. */
  sealed interface Acked extends OfJob {
    Attempt attempt();

    CheckpointId checkpoint();

    /** Returns the acks, which are applied one by one in this order. */
    List<Ack> acks();
  }

  /** The first event of a cluster. It sets the cluster's id. */
  @Field(1)
  record Bootstrap(@Field(1) String clusterId) implements Event {
    public Bootstrap {
      Text.name("cluster id", clusterId);
    }
  }

  /** A user submits a job, with or without state to restore. The rule allocates the job's id. */
  @Field(4)
  record SubmitJob(
      @Field(1) String requestId,
      @Field(2) JobSpec spec,
      @Field(3) @Nullable RestoreWish restore,
      @Field(value = 4, level = RuleLevel.LIST_OWNERS) String listOwner)
      implements Event, Asked {
    public SubmitJob {
      Text.asked(requestId, listOwner);
    }

    /** Submits a job that keeps the owner of its name's last job, if it is on a list. */
    public SubmitJob(String requestId, JobSpec spec, @Nullable RestoreWish restore) {
      this(requestId, spec, restore, "");
    }

    /** Submits a job that starts without state. */
    public SubmitJob(String requestId, JobSpec spec) {
      this(requestId, spec, null);
    }
  }

  /** A user continues a job from a checkpoint of another cluster. */
  @Field(28)
  record RestoreJob(
      @Field(1) String requestId,
      @Field(2) JobSpec spec,
      @Field(3) ForeignCheckpoint from,
      @Field(value = 4, level = RuleLevel.NAME_HISTORY) boolean mismatchAccepted)
      implements Event, Asked {
    public RestoreJob {
      Text.name("request id", requestId);
    }

    /** Restores a checkpoint only if it matches the output that the job's name has committed. */
    public RestoreJob(String requestId, JobSpec spec, ForeignCheckpoint from) {
      this(requestId, spec, from, false);
    }
  }

  /** The leader starts a job's next attempt, which restores the newest completed checkpoint. */
  @Field(5)
  record StartAttempt(
      @Field(1) JobId job,
      @Field(2) Attempt expectedAttempt,
      @Field(3) CheckpointId expectedCompleted,
      @Field(4) List<Placement> placement)
      implements OfJob {
    public StartAttempt {
      placement = List.copyOf(placement);
    }
  }

  /**
   * A task reports a phase of its attempt or of a checkpoint. If the phase is FAILED, the leader
   * sets {@code salvage}, and {@code storeOutage} if it blames a store, also for a decline. The
   * task sets {@code incurable} if every retry would fail too, and {@code fatal} to forbid a
   * restart.
   */
  @Field(6)
  @Reserved("12, 13")
  record TaskStatusUpdate(
      @Field(1) JobId job,
      @Field(2) Attempt attempt,
      @Field(3) int task,
      @Field(4) TaskPhase phase,
      @Field(5) CheckpointId checkpoint,
      @Field(6) String reason,
      @Field({7, 8}) SalvageWait salvage,
      @Field(value = 9, level = 5, ignorable = true) boolean incurable,
      @Field(value = 10, level = RuleLevel.STORE_OUTAGES, ignorable = true) boolean storeOutage,
      @Field(value = 11, level = SinceLevel.FAILURE_HISTORY) String trace,
      @Field(value = 14, level = RuleLevel.FATAL_FAILURES, ignorable = true) boolean fatal)
      implements OfJob {
    public TaskStatusUpdate {
      reason = Text.reason(reason);
      trace = Text.cut(trace, Text.MAX_TRACE_BYTES);
    }

    /** Creates the event as a task reports it, without a salvage wait. */
    public TaskStatusUpdate(
        JobId job, Attempt attempt, int task, TaskPhase phase, CheckpointId cut, String reason) {
      this(job, attempt, task, phase, cut, reason, SalvageWait.NONE, false, false, "", false);
    }

    public TaskStatusUpdate with(SalvageWait due) {
      return new TaskStatusUpdate(
          job, attempt, task, phase, checkpoint, reason, due, incurable, storeOutage, trace, fatal);
    }

    public TaskStatusUpdate withStoreOutage(boolean outage) {
      return new TaskStatusUpdate(
          job, attempt, task, phase, checkpoint, reason, salvage, incurable, outage, trace, fatal);
    }

    public TaskStatusUpdate withTexts(String why, String text) {
      return new TaskStatusUpdate(
          job, attempt, task, phase, checkpoint, why, salvage, incurable, storeOutage, text, fatal);
    }
  }

  /**
   * A checkpoint is requested. Only a MANUAL checkpoint or a SAVEPOINT has a request id. If {@code
   * full} is set, the checkpoint is not incremental, so every task uploads all its state. If a
   * SAVEPOINT has an empty name, a name is generated.
   */
  @Field(7)
  record CheckpointRequest(
      @Field(1) JobId job,
      @Field(2) CheckpointKind kind,
      @Field(3) String requestId,
      @Field(4) boolean full,
      @Field(5) String name,
      @Field(6) String who)
      implements OfJob {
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

    /** Requests an incremental checkpoint that is not a savepoint. */
    public CheckpointRequest(JobId job, CheckpointKind kind, String requestId) {
      this(job, kind, requestId, false, "", "");
    }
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

  /** The metadata file of a COMMITTING checkpoint is durable under its temporary name. */
  @Field(9)
  record MetadataDurable(
      @Field(1) JobId job,
      @Field(2) CheckpointId checkpoint,
      @Field(3) long length,
      @Field(value = 4, fixed = true) int crc32c)
      implements OfJob {}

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
      implements OfJob {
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
      @Field(4) CheckpointId checkpoint)
      implements OfJob {}

  /** Checkpoints need these lost or damaged segments. An empty list means that all are intact. */
  @Field(value = 32, level = 5)
  record FilesMissing(@Field(1) JobId job, @Field(2) List<SegmentPath> segments) implements OfJob {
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
      implements OfJob {
    public FilesDeleted {
      segments = List.copyOf(segments);
      checkpoints = List.copyOf(checkpoints);
    }
  }

  /** A user stops a job. If it stops with a savepoint, {@code name} is the savepoint's name. */
  @Field(13)
  record StopJob(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) StopMode mode,
      @Field(4) String name,
      @Field(5) String who)
      implements OfJob, Asked {
    public StopJob {
      Text.asked(requestId, who);
      SavepointName.check(name);
    }

    /** Creates a stop without a savepoint. */
    public StopJob(String requestId, JobId job, StopMode mode) {
      this(requestId, job, mode, "", "");
    }
  }

  /** A user rescales the named operators, and all others unless {@code parallelism} is 0. */
  @Field(22)
  record RescaleJob(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) int parallelism,
      @Field(4) SortedMap<String, Integer> operators,
      @Field(5) String who)
      implements OfJob, Asked {
    /** Checks the bounds. The event's rule checks the parallelism against the job's graph. */
    public RescaleJob {
      Text.asked(requestId, who);
      operators = Collections.unmodifiableSortedMap(new TreeMap<>(operators));
      JobScale.checkRequest(parallelism, operators);
    }
  }

  /** A user restarts a job from its newest checkpoint, or from an older one if that is damaged. */
  @Field(23)
  record RestartJob(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) String who,
      @Field(4) CheckpointId from)
      implements OfJob, Asked {
    public RestartJob {
      Text.asked(requestId, who);
    }

    /** Creates a restart from the newest checkpoint. */
    public RestartJob(String requestId, JobId job, String who) {
      this(requestId, job, who, CheckpointId.NONE);
    }
  }

  /**
   * A user moves a job to another pool, or within its pool. The job relocates as in a drain.
   *
   * @param slots how many of the job's slots each agent is to have, or empty if the leader chooses
   */
  @Field(value = 83, level = RuleLevel.POOLS, feature = "moving a job")
  record MoveJob(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) String pool,
      @Field(4) SortedMap<String, Integer> slots,
      @Field(5) String who)
      implements OfJob, Asked {
    public MoveJob {
      Text.asked(requestId, who);
      pool = Pools.checked(pool);
      slots.keySet().forEach(agent -> Text.name("agent", agent));
      slots = Collections.unmodifiableSortedMap(new TreeMap<>(slots));
    }
  }

  /** The leader has measured the load of an attempt, and has drawn its conclusions. */
  @Field(value = 38, level = 12)
  record LoadMeasured(@Field(1) JobId job, @Field(2) Attempt attempt, @Field(3) Scaling scaling)
      implements OfJob {}

  /** A user replaces the code of a job. The rule allocates the upgrade's id. */
  @Field(value = 35, level = 11, feature = "upgrading a job")
  record UpgradeJob(@Field(1) String requestId, @Field(2) JobId job, @Field(3) UpgradeRequest to)
      implements OfJob, Asked {
    public UpgradeJob {
      Text.name("request id", requestId);
    }
  }

  /** The time limit for the present step of a job's upgrade has passed. */
  @Field(value = 36, level = 11)
  record UpgradeOverdue(@Field(1) JobId job) implements OfJob {}

  /** A user overrides what an operator does with bad records, from the next attempt on. */
  @Field(value = 34, level = 7, feature = "a policy for bad records")
  record BadRecordsOverridden(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) BadRecordOverride override)
      implements OfJob, Asked {
    public BadRecordsOverridden {
      Text.name("request id", requestId);
    }
  }

  /** A user changes checkpoint settings of a job. Unlisted settings keep their values. */
  @Field(14)
  record SettingsChanged(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) String who,
      @Field(4) long wallMillis,
      @Field(5) SortedMap<Setting, Long> values)
      implements OfJob, Asked {
    /** Checks the bounds. The values are checked when the event is applied. */
    public SettingsChanged {
      Text.asked(requestId, who);
      wallMillis = Math.max(0, wallMillis);
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }
  }

  /** A user deletes a savepoint. */
  @Field(15)
  record SavepointDeleted(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) String name, @Field(4) String who)
      implements OfJob, Asked {
    public SavepointDeleted {
      Text.asked(requestId, who);
      SavepointName.check(name);
    }
  }
}
