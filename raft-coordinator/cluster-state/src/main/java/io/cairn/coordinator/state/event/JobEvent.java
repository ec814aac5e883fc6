package io.cairn.coordinator.state.event;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.model.Scaling;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.Reserved;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.coordinator.state.value.Text;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An event that creates a job, starts or ends its attempts, or changes how and where it runs. */
public sealed interface JobEvent extends Event {
  /** A user submits a job, with or without state to restore. The rule allocates the job's id. */
  @Field(4)
  record SubmitJob(
      @Field(1) String requestId,
      @Field(2) JobSpec spec,
      @Field(3) @Nullable RestoreWish restore,
      @Field(value = 4, level = RuleLevel.LIST_OWNERS) String listOwner)
      implements JobEvent, Asked {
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
      implements JobEvent, Asked {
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
      implements JobEvent, OfJob {
    public StartAttempt {
      placement = List.copyOf(placement);
    }
  }

  /**
   * A task reports a phase of its attempt or of a checkpoint. If the phase is FAILED, the leader
   * sets {@code salvage}, and {@code storeOutage} if it blames a store, also for a decline. The
   * task sets {@code incurable} if every retry would fail too, and {@code fatal} to forbid a
   * restart. A decline has {@code uploadRefused} if its upload has failed.
   */
  @Field(6)
  @Reserved("12, 13, 15")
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
      @Field(value = 14, level = RuleLevel.FATAL_FAILURES, ignorable = true) boolean fatal,
      @Field(value = 16, level = SinceLevel.OUTCOMES) boolean uploadRefused)
      implements JobEvent, OfJob {
    public TaskStatusUpdate {
      reason = Text.reason(reason);
      trace = Text.cut(trace, Text.MAX_TRACE_BYTES);
    }

    /** Creates the event as a task reports it, without a salvage wait. */
    public TaskStatusUpdate(
        JobId job, Attempt attempt, int task, TaskPhase phase, CheckpointId cut, String reason) {
      this(
          job, attempt, task, phase, cut, reason, SalvageWait.NONE, false, false, "", false, false);
    }

    public TaskStatusUpdate with(SalvageWait due) {
      return new TaskStatusUpdate(
          job,
          attempt,
          task,
          phase,
          checkpoint,
          reason,
          due,
          incurable,
          storeOutage,
          trace,
          fatal,
          uploadRefused);
    }

    public TaskStatusUpdate withCause(boolean outage, boolean refused) {
      return new TaskStatusUpdate(
          job,
          attempt,
          task,
          phase,
          checkpoint,
          reason,
          salvage,
          incurable,
          outage,
          trace,
          fatal,
          refused);
    }

    public TaskStatusUpdate withCheckpoint(CheckpointId id) {
      return new TaskStatusUpdate(
          job,
          attempt,
          task,
          phase,
          id,
          reason,
          salvage,
          incurable,
          storeOutage,
          trace,
          fatal,
          uploadRefused);
    }

    public TaskStatusUpdate withTexts(String why, String text) {
      return new TaskStatusUpdate(
          job,
          attempt,
          task,
          phase,
          checkpoint,
          why,
          salvage,
          incurable,
          storeOutage,
          text,
          fatal,
          uploadRefused);
    }
  }

  /**
   * The leader holds a restarting job, because the job keeps killing its agents.
   *
   * @param attempt the job's last attempt, which has failed
   * @param reason the evidence, for people
   */
  @Field(value = 42, level = RuleLevel.AGENT_KILLS, feature = "holding a job that kills its agents")
  record JobHeld(@Field(1) JobId job, @Field(2) Attempt attempt, @Field(3) String reason)
      implements JobEvent, OfJob {
    /** Shortens the reason to its limit. */
    public JobHeld {
      reason = Text.reason(reason);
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
      implements JobEvent, OfJob, Asked {
    public StopJob {
      Text.asked(requestId, who);
      SavepointName.check(name);
    }

    /** Creates a stop without a savepoint. */
    public StopJob(String requestId, JobId job, StopMode mode) {
      this(requestId, job, mode, "", "");
    }
  }

  /** A user restarts a job from its newest checkpoint, or from an older one if that is damaged. */
  @Field(23)
  record RestartJob(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) String who,
      @Field(4) CheckpointId from)
      implements JobEvent, OfJob, Asked {
    public RestartJob {
      Text.asked(requestId, who);
    }

    /** Creates a restart from the newest checkpoint. */
    public RestartJob(String requestId, JobId job, String who) {
      this(requestId, job, who, CheckpointId.NONE);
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
      implements JobEvent, OfJob, Asked {
    /** Checks the bounds. The event's rule checks the parallelism against the job's graph. */
    public RescaleJob {
      Text.asked(requestId, who);
      operators = Collections.unmodifiableSortedMap(new TreeMap<>(operators));
      JobScale.checkRequest(parallelism, operators);
    }

    /** Returns the parallelism that this asks for. A fixed operator has to be named. */
    public int parallelismOf(OperatorNode node, Set<String> fixed) {
      boolean stays = parallelism == 0 || fixed.contains(node.id());
      return operators.getOrDefault(node.id(), stays ? node.parallelism() : parallelism);
    }
  }

  /** The leader has measured the load of an attempt, and has drawn its conclusions. */
  @Field(value = 38, level = 12)
  record LoadMeasured(@Field(1) JobId job, @Field(2) Attempt attempt, @Field(3) Scaling scaling)
      implements JobEvent, OfJob {}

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
      implements JobEvent, OfJob, Asked {
    public MoveJob {
      Text.asked(requestId, who);
      pool = Pools.checked(pool);
      slots.keySet().forEach(agent -> Text.name("agent", agent));
      slots = Collections.unmodifiableSortedMap(new TreeMap<>(slots));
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
      implements JobEvent, OfJob, Asked {
    /** Checks the bounds. The values are checked when the event is applied. */
    public SettingsChanged {
      Text.asked(requestId, who);
      wallMillis = Math.max(0, wallMillis);
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }
  }

  /** A user overrides what an operator does with bad records, from the next attempt on. */
  @Field(value = 34, level = 7, feature = "a policy for bad records")
  record BadRecordsOverridden(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) BadRecordOverride override)
      implements JobEvent, OfJob, Asked {
    public BadRecordsOverridden {
      Text.name("request id", requestId);
    }
  }
}
