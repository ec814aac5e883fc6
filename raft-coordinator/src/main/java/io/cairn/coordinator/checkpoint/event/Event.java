package io.cairn.coordinator.checkpoint.event;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.member.MemberState;
import io.cairn.coordinator.checkpoint.snapshot.Ack;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotHandle;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotStats;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.BadRecordOverride;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.ForeignCheckpoint;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.state.RestoreWish;
import io.cairn.coordinator.checkpoint.state.SalvageWait;
import io.cairn.coordinator.checkpoint.state.SavepointName;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.state.StopMode;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Incarnation;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Reserved;
import io.cairn.coordinator.checkpoint.value.TaskPhase;
import io.cairn.coordinator.checkpoint.value.Text;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the Raft log holds; {@code Dispatch} names its rule, which allocates new ids. Constructors
 * check bounds and cut reasons. What makes no sense in a state is rejected there. Immutable.
 */
@Reserved("19, 21, 24 to 27, 29")
public sealed interface Event {
  /** One that is about a job that there is already. */
  sealed interface OfJob extends Event {
    /** That job. */
    JobId job();
  }

  /** One that a person or a script asks for, and may ask for again until it is answered. */
  interface Asked {
    /** The same for each try. */
    String requestId();
  }

  /** Acks of one checkpoint: one task's, or a run of them. */
  sealed interface Acked extends OfJob {
    Attempt attempt();

    CheckpointId checkpoint();

    /** Each counts as if it had come alone, in this order. */
    List<Ack> acks();
  }

  /** The first event of a cluster's life. */
  @Field(1)
  record Bootstrap(@Field(1) String clusterId) implements Event {
    public Bootstrap {
      Text.name("cluster id", clusterId);
    }
  }

  /** An agent's process asks for an incarnation; the same nonce gets the same one again. */
  @Field(2)
  record RegisterAgent(
      @Field(1) AgentId agent,
      @Field(2) String nonce,
      @Field(3) String dataHost,
      @Field(4) int dataPort,
      @Field(5) int slots,
      @Field({6, 7}) SalvageWait salvage)
      implements Event {
    public RegisterAgent {
      Text.name("nonce", nonce);
      Text.name("data host", dataHost);
    }
  }

  /** The lease ran out, or it stopped; its jobs may be salvaged for so long at most. */
  @Field(3)
  record AgentLost(
      @Field(1) AgentId agent,
      @Field(2) Incarnation incarnation,
      @Field({3, 5}) SalvageWait salvage,
      @Field(4) boolean stopped)
      implements Event {}

  /** Someone submits a job, empty or from a savepoint; the id is allocated when applied. */
  @Field(4)
  record SubmitJob(
      @Field(1) String requestId, @Field(2) JobSpec spec, @Field(3) @Nullable RestoreWish restore)
      implements Event, Asked {
    public SubmitJob {
      Text.name("request id", requestId);
    }

    /** A job that begins empty. */
    public SubmitJob(String requestId, JobSpec spec) {
      this(requestId, spec, null);
    }
  }

  /** Someone wants a job to go on that another cluster ran. */
  @Field(28)
  record RestoreJob(
      @Field(1) String requestId, @Field(2) JobSpec spec, @Field(3) ForeignCheckpoint from)
      implements Event, Asked {
    public RestoreJob {
      Text.name("request id", requestId);
    }
  }

  /** Creates the next attempt and fixes its restore point. */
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
   * A task reports a phase; the checkpoint is NONE when the phase is about the attempt. With FAILED
   * the leader says how long the job may be salvaged, and the task whether it will fail again
   * however often it is tried.
   */
  @Field(6)
  record TaskStatusUpdate(
      @Field(1) JobId job,
      @Field(2) Attempt attempt,
      @Field(3) int task,
      @Field(4) TaskPhase phase,
      @Field(5) CheckpointId checkpoint,
      @Field(6) String reason,
      @Field({7, 8}) SalvageWait salvage,
      @Field(value = 9, level = 5, ignorable = true) boolean incurable)
      implements OfJob {
    public TaskStatusUpdate {
      reason = Text.reason(reason);
    }

    /** As the task says it. */
    public TaskStatusUpdate(
        JobId job, Attempt attempt, int task, TaskPhase phase, CheckpointId cut, String reason) {
      this(job, attempt, task, phase, cut, reason, SalvageWait.NONE, false);
    }

    /** The same, with the leader's word. */
    public TaskStatusUpdate with(SalvageWait wait) {
      return new TaskStatusUpdate(job, attempt, task, phase, checkpoint, reason, wait, incurable);
    }
  }

  /**
   * A checkpoint is wanted; the request id is empty unless it is MANUAL or a SAVEPOINT. A full one,
   * MANUAL too, has no base: every task uploads all of its state. A SAVEPOINT has a name, or an
   * empty one, then {@code apply} gives it one, and someone who wants it.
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

    /** An incremental one that is no savepoint. */
    public CheckpointRequest(JobId job, CheckpointKind kind, String requestId) {
      this(job, kind, requestId, false, "", "");
    }
  }

  /** A task's ack: its snapshot is durable in the blob store. */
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

  /** The acks that an agent has for a checkpoint at one time. See {@code AckRunCodec}. */
  @Field(20)
  record AckRun(JobId job, Attempt attempt, CheckpointId checkpoint, List<Ack> acks)
      implements Acked {
    public AckRun {
      acks = List.copyOf(acks);
    }
  }

  /** The pending metadata of a COMMITTING checkpoint is durable. */
  @Field(9)
  record MetadataDurable(
      @Field(1) JobId job,
      @Field(2) CheckpointId checkpoint,
      @Field(3) long length,
      @Field(value = 4, fixed = true) int crc32c)
      implements OfJob {}

  /**
   * The leader or a person gives a checkpoint up. A person says who and has a request id; the
   * leader names the task whose ack is missing, or {@link AbortCause#NO_TASK}.
   */
  @Field(10)
  record AbortCheckpoint(
      @Field(1) JobId job,
      @Field(2) CheckpointId checkpoint,
      @Field(3) AbortReason reason,
      @Field(4) String detail,
      @Field(value = 5, absent = AbortCause.NO_TASK) int task,
      @Field(6) String requestId,
      @Field(7) String who)
      implements OfJob {
    public AbortCheckpoint {
      detail = Text.reason(detail);
      task = Math.max(AbortCause.NO_TASK, task);
      Text.asked(requestId, who);
    }

    /** The leader's. */
    public AbortCheckpoint(
        JobId job, CheckpointId checkpoint, AbortReason reason, String detail, int task) {
      this(job, checkpoint, reason, detail, task, "", "");
    }

    /** The leader's, when no task is to blame. */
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

  /** These segments, which checkpoints hold, are lost or damaged; none: all is there again. */
  @Field(value = 32, level = 5)
  record FilesMissing(@Field(1) JobId job, @Field(2) List<SegmentPath> segments) implements OfJob {
    /** More are told when these are healed. */
    public static final int MAX_SEGMENTS = 256;

    public FilesMissing {
      segments = List.copyOf(segments);
      if (segments.size() > MAX_SEGMENTS) {
        throw new IllegalArgumentException(segments.size() + " segments in one event");
      }
    }
  }

  /** Condemned segments, and the metadata of these checkpoints, are gone. */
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

  /** Someone wants the job to stop; with a SAVEPOINT, it may have a name, and who is told. */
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

    /** Without a savepoint. */
    public StopJob(String requestId, JobId job, StopMode mode) {
      this(requestId, job, mode, "", "");
    }
  }

  /**
   * Someone wants a job to have another parallelism. One of the two says which.
   *
   * @param parallelism of every operator that is not named; 0: those stay as they are
   * @param operators those that are named, with theirs
   * @param who wants it, as they call themselves
   */
  @Field(22)
  record RescaleJob(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) int parallelism,
      @Field(4) SortedMap<String, Integer> operators,
      @Field(5) String who)
      implements OfJob, Asked {
    /** Checks the bounds; whether the graph allows it is decided when it is applied. */
    public RescaleJob {
      Text.asked(requestId, who);
      operators = Collections.unmodifiableSortedMap(new TreeMap<>(operators));
      if (operators.size() > JobGraph.MAX_OPERATORS) {
        throw new IllegalArgumentException("at most " + JobGraph.MAX_OPERATORS + " operators");
      }
      operators.forEach(OperatorNode::checkParallelism);
      if (parallelism != 0) {
        OperatorNode.checkParallelism("every operator", parallelism);
      }
      if (parallelism == 0 && operators.isEmpty()) {
        throw new IllegalArgumentException("give a parallelism, or that of some operators");
      }
    }
  }

  /**
   * Someone wants a job to begin again, at once, from its newest completed checkpoint, or a HELD
   * one from an older one.
   *
   * @param who wants it, as they call themselves
   * @param from the older checkpoint; NONE: the newest
   */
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

    /** From the newest. */
    public RestartJob(String requestId, JobId job, String who) {
      this(requestId, job, who, CheckpointId.NONE);
    }
  }

  /** Someone overrides what an operator does with bad records, from the next attempt on. */
  @Field(value = 34, level = 7, feature = "a policy for bad records")
  record BadRecordsOverridden(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) BadRecordOverride override)
      implements OfJob, Asked {
    public BadRecordsOverridden {
      Text.name("request id", requestId);
    }
  }

  /** Someone changes settings of a job's checkpoints; those that are not named stay. */
  @Field(14)
  record SettingsChanged(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) String who,
      @Field(4) long wallMillis,
      @Field(5) SortedMap<Setting, Long> values)
      implements OfJob, Asked {
    /** Checks the bounds; the values are checked when applied. */
    public SettingsChanged {
      Text.asked(requestId, who);
      wallMillis = Math.max(0, wallMillis);
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }
  }

  /** Someone does not want a savepoint any more. */
  @Field(15)
  record SavepointDeleted(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) String name, @Field(4) String who)
      implements OfJob, Asked {
    public SavepointDeleted {
      Text.asked(requestId, who);
      SavepointName.check(name);
    }
  }

  /** Someone wants an agent to have no tasks, or not any more. */
  @Field(16)
  record AgentDraining(
      @Field(1) String requestId,
      @Field(2) AgentId agent,
      @Field(3) boolean draining,
      @Field(4) String who,
      @Field(5) long wallMillis)
      implements Event, Asked {
    public AgentDraining {
      Text.asked(requestId, who);
      wallMillis = Math.max(0, wallMillis);
    }
  }

  /** Someone does not expect a lost agent to come back. */
  @Field(value = 33, level = 6, feature = "removing an agent")
  record AgentRemoved(@Field(1) String requestId, @Field(2) AgentId agent, @Field(3) String who)
      implements Event, Asked {
    public AgentRemoved {
      Text.asked(requestId, who);
    }
  }

  /**
   * Where a coordinator is reached; before Raft's own configuration gets it.
   *
   * @param who added or corrected it; empty for those of the configuration files
   */
  @Field(17)
  record MemberDescribed(@Field({1, 2, 3, 4}) MemberState member, @Field(5) String who)
      implements Event {
    public MemberDescribed {
      Text.name("who", who);
    }
  }

  /**
   * A coordinator has left Raft's configuration, or never got into it.
   *
   * @param raft of the one that is meant: its id may be in use again
   * @param neverVoted its addition failed, and nothing of it needs to be remembered
   * @param who removed it, or tried to add it
   */
  @Field(18)
  record MemberRemoved(
      @Field(1) String id,
      @Field(2) String raft,
      @Field(3) boolean neverVoted,
      @Field(4) String who)
      implements Event {
    public MemberRemoved {
      Text.name("member id", id);
      Text.name("raft address", raft);
      Text.name("who", who);
    }
  }

  /**
   * A coordinator leads from here on. An event of its own, since Raft keeps the term of an entry
   * but not who led, and a snapshot replaces the entries.
   */
  @Field(30)
  record LeaderStarted(@Field(1) long term, @Field(2) String leader) implements Event {
    public LeaderStarted {
      Text.name("member id", leader);
    }
  }

  /**
   * From here on the cluster may use a higher format level: every member and agent knows it.
   *
   * @param level only grows
   */
  @Field(value = 31, level = 2)
  record FormatRaised(@Field(1) int level) implements Event {
    /** Checks the range. */
    public FormatRaised {
      if (level < 1) {
        throw new IllegalArgumentException("a format level is at least 1, not " + level);
      }
    }
  }
}
