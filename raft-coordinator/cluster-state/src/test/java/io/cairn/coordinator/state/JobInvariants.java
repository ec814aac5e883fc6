package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;
import static io.cairn.coordinator.state.Invariants.same;

import io.cairn.coordinator.invariants.ProtocolInvariants;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobCounters;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AttemptTask;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of one job. Those of its checkpoints are in {@link ProtocolInvariants}; this class
 * adds what depends on the event or on the job. One per job and walk.
 */
final class JobInvariants {
  private static final Map<JobStatus, Set<JobStatus>> JOB_TABLE = new EnumMap<>(JobStatus.class);

  static {
    Set<JobStatus> afterLive =
        EnumSet.of(
            JobStatus.DEPLOYING,
            JobStatus.SALVAGING,
            JobStatus.RESTARTING,
            JobStatus.FAILED,
            JobStatus.CANCELLED);
    JOB_TABLE.put(JobStatus.SUBMITTED, EnumSet.of(JobStatus.DEPLOYING, JobStatus.CANCELLED));
    JOB_TABLE.put(
        JobStatus.DEPLOYING,
        plus(afterLive, JobStatus.RUNNING, JobStatus.STOPPING, JobStatus.FINISHED, JobStatus.HELD));
    JOB_TABLE.put(JobStatus.HELD, EnumSet.of(JobStatus.RESTARTING, JobStatus.CANCELLED));
    JOB_TABLE.put(JobStatus.RUNNING, plus(afterLive, JobStatus.STOPPING));
    JOB_TABLE.put(
        JobStatus.SALVAGING,
        EnumSet.of(JobStatus.RESTARTING, JobStatus.FAILED, JobStatus.CANCELLED));
    JOB_TABLE.put(JobStatus.FAILED, EnumSet.of(JobStatus.CANCELLED));
    JOB_TABLE.put(JobStatus.STOPPING, plus(afterLive, JobStatus.FINISHED));
    JOB_TABLE.put(
        JobStatus.RESTARTING,
        EnumSet.of(JobStatus.DEPLOYING, JobStatus.HELD, JobStatus.FAILED, JobStatus.CANCELLED));
  }

  private final FileInvariants files = new FileInvariants();
  private final PolicyInvariants policy = new PolicyInvariants();
  private final UpgradeInvariants upgrades = new UpgradeInvariants();
  private long completed;
  private long aborted;

  /** Returns the invariants of a job whose past is unknown, and checks its files. */
  static JobInvariants beginningWith(Event event, JobState job) {
    JobInvariants fresh = new JobInvariants();
    fresh.completed = job.counters().completed();
    fresh.aborted = job.counters().aborted();
    ProtocolInvariants.check(job.checkpoints());
    fresh.files.check(null, event, job);
    fresh.upgrades.beginWith(job);
    fresh.policy.beginWith(job);
    checkLive(job.checkpoints());
    return fresh;
  }

  private static Set<JobStatus> plus(Set<JobStatus> some, JobStatus... more) {
    Set<JobStatus> all = EnumSet.copyOf(some);
    all.addAll(Set.of(more));
    return all;
  }

  void check(ClusterState state, @Nullable JobState old, Event event, JobState job) {
    if (old == null) {
      require(job.status() == JobStatus.SUBMITTED, "a new job is " + job.status());
    } else {
      ProtocolInvariants.check(old.checkpoints(), job.checkpoints());
      checkGrowth(old, job);
      SalvageInvariants.check(old, job);
      upgrades.check(state, event, old, job);
      // A job that was created for a rollback fails with that rollback, in any status.
      Upgrade back = old.versions().starting();
      if (back == null || !back.wasEnded() || job.status() != JobStatus.FAILED) {
        checkStatus(old, job);
      }
      for (CheckpointState gone : old.checkpoints().values()) {
        require(
            job.checkpoints().all().contains(gone.id())
                || (gone.status().hasEnded() && gone.segments().size() == 0),
            "checkpoint " + gone.id() + " vanished in " + gone.status());
      }
    }
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      CheckpointState was = old == null ? null : old.checkpoint(checkpoint.id());
      if (!same(was, checkpoint)) {
        checkCheckpoint(old, was, event, checkpoint);
      }
    }
    require(job.counters().completed() == completed, "completed are miscounted");
    require(job.counters().aborted() == aborted, "aborted are miscounted");
    checkLive(job.checkpoints());
    long retained =
        job.retained().stream().filter(each -> !UpgradeInvariants.isCut(job, each.id())).count();
    require(retained <= job.policy().get(Setting.RETAINED), "too many are retained");
    files.check(old, event, job);
    policy.check(old, event, job);
    SavepointInvariants.check(old, event, job);
    ScaleInvariants.check(old, job);
    checkAttempt(state, job);
    RegionInvariants.check(old, job);
  }

  /** A status that another replaced and that came back in one event may count as new or not. */
  static void checkSince(@Nullable JobState old, JobState job, long wallMillis) {
    long since = job.counters().statusSinceWallMillis();
    boolean kept =
        old != null
            && old.status() == job.status()
            && old.counters().statusSinceWallMillis() == since;
    require(kept || since == wallMillis, job.status() + " since " + since + " at " + wallMillis);
  }

  @SuppressWarnings("ReferenceEquality") // the same row, not an older one that is equal
  private static void checkLive(JobCheckpoints checkpoints) {
    int live = 0;
    for (CheckpointState each : checkpoints.values()) {
      if (each.status() != CheckpointStatus.DISCARDED) {
        live++;
        require(checkpoints.live().get(each.id()) == each, each.id() + " is not live");
      }
    }
    require(checkpoints.live().size() == live, "a checkpoint that is no more is live");
  }

  private static void checkGrowth(JobState old, JobState job) {
    JobCounters was = old.counters();
    JobCounters now = job.counters();

    require(now.lastAttempt().compareTo(was.lastAttempt()) >= 0, "attempts ran backwards");
    require(now.restarts() >= was.restarts(), "restarts ran backwards");
    boolean back = job.newestCompleted().compareTo(old.newestCompleted()) < 0;
    require(
        !back || UpgradeInvariants.hasReturned(old, job) || HoldInvariants.mayGoBack(old, job),
        "the newest completed ran backwards");
  }

  private static void checkStatus(JobState old, JobState job) {
    if (old.status() != job.status()) {
      require(
          JOB_TABLE.getOrDefault(old.status(), Set.of()).contains(job.status()),
          "job went from " + old.status() + " to " + job.status());
    }
    if (job.status() == JobStatus.FINISHED && old.status() != JobStatus.FINISHED) {
      AttemptState attempt = job.attempt();
      require(attempt != null && !attempt.finalCompleted().isNone(), "finished without a FINAL");
      for (int sink : job.spec().graph().sinks()) {
        AttemptTask task = attempt.tasks().get(sink);
        require(
            task != null && task.committed().compareTo(attempt.finalCompleted()) >= 0,
            "finished before sink " + sink + " confirmed");
      }
    }
    if (job.status().isEnded()) {
      require(job.unfinished().isEmpty(), "an ended job has an undecided checkpoint");
    }
  }

  private void checkCheckpoint(
      @Nullable JobState oldJob, @Nullable CheckpointState was, Event event, CheckpointState now) {
    if (was == null) {
      require(
          event instanceof CheckpointEvent.CheckpointRequest
              || event instanceof CheckpointEvent.CheckpointBegun,
          "a checkpoint out of nothing");
      return;
    }
    if (was.status() != now.status()) {
      completed += now.status() == CheckpointStatus.COMPLETED ? 1 : 0;
      aborted += now.status() == CheckpointStatus.ABORTED ? 1 : 0;
    }
    require(now.acks() >= was.acks(), "acks were lost");
    for (TaskProgress row : now.tasks().values()) {
      if (row.isAcked() && !was.isAcked(row.task())) {
        checkNewAck(oldJob, was, event, row);
      }
    }
  }

  private static void checkNewAck(
      @Nullable JobState oldJob, CheckpointState was, Event event, TaskProgress row) {
    require(event instanceof CheckpointEvent.Acked, "an ack out of nothing");
    CheckpointEvent.Acked acked = (CheckpointEvent.Acked) event;
    Ack ack = acked.acks().stream().filter(a -> a.task() == row.task()).findFirst().orElse(null);
    require(ack != null && acked.checkpoint().equals(was.id()), "another task's ack");
    require(
        oldJob != null
            && RegionInvariants.isOf(oldJob, acked.attempt(), row.task())
            && (oldJob.isLiveAttempt(was.attempt()) || SalvageInvariants.waits(oldJob, was)),
        "a stranger's ack");

    require(ack.handle().equals(row.handle()), "the handle was changed");
  }

  private static void checkAttempt(ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null) {
      require(job.unfinished().isEmpty(), "a checkpoint without an attempt");
      return;
    }
    require(attempt.number().equals(job.attemptNumber()), "the attempt's number differs");
    require(attempt.status().isLive() == job.status().hasLiveAttempt(), "job and attempt differ");
    require(attempt.running() == attempt.tasks().size(), "running tasks are miscounted");
    if (!OldLogInvariants.isAdopting(state)) {
      ProtocolInvariants.checkAttempt(job.checkpoints(), attempt.number());
    }
    for (CheckpointState open : job.unfinished()) {
      require(
          attempt.status().isLive()
              || !open.status().wantsAcks()
              || SalvageInvariants.waits(job, open),
          "acks are wanted of a dead attempt");
    }
  }
}
