package io.cairn.coordinator.alarm;

import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.progress.OpeningTasks;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Drain;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.rules.attempts.HoldRules;
import io.cairn.coordinator.state.rules.oldlog.OldLogRules;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import io.cairn.coordinator.state.rules.slots.SlotShortage;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.process.HostPort;
import io.cairn.process.text.Advice;
import io.cairn.process.text.PrivateText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Raises those alarms about jobs and agents that can be derived from the replicated state alone.
 * This class has no side effects.
 *
 * <p>A job gets at most one alarm, the most severe. A problem that keeps the job from running takes
 * precedence over a problem with its checkpoints. An <em>attempt</em> is one run of a job, and each
 * restart begins a new attempt.
 */
public final class StateAlarms {
  /** For this long after an upgrade, the alarm about a failing job names the rollback. */
  private static final long NEW_CODE_MILLIS = 86_400_000;

  /** A job that has been down for this long gets a critical alarm. A normal restart is faster. */
  static final long NOT_RUNNING_MILLIS = 10_000;

  /**
   * A job counts as failing repeatedly after this many failures within a minute, or after this many
   * failures without a completed checkpoint in between.
   */
  static final int FAILURES = 3;

  private static final long RECENT_MILLIS = 60_000;

  /** How long a rollback raises a warning. The old version runs, so nobody has to act. */
  private static final long ROLLED_BACK_MILLIS = 600_000;

  private final ClusterState state;
  private final Ages ages;
  private final SlotShares shares;
  private final Map<String, JobState> newestOfName = new HashMap<>();
  private final List<Alarm> alarms = new ArrayList<>();

  private StateAlarms(ClusterState state, Ages ages) {
    this.state = state;
    this.ages = ages;
    this.shares = SlotShares.of(state);
  }

  /**
   * Returns one alarm for each job or agent that needs attention, in no particular order.
   *
   * @param ages tells how long ago the statuses and settings in this state changed
   */
  public static List<Alarm> of(ClusterState state, Ages ages) {
    StateAlarms judged = new StateAlarms(state, ages);
    state.agents().values().forEach(judged::ofAgent);
    for (JobState job : state.jobs().values()) {
      judged.newestOfName.merge(
          job.spec().name(), job, (old, next) -> old.status().isEnded() ? next : old);
    }
    OldLog old = state.oldLog();
    if (old == null) {
      judged.newestOfName.values().forEach(judged::ofJob);
    } else {
      judged.alarms.add(oldLog(old));
    }
    return judged.alarms;
  }

  /** Returns the one alarm that stands for all held jobs. */
  private static Alarm oldLog(OldLog old) {
    String next = old.caughtUp() ? OldLogRules.REMEDY : "wait until the leader has read the store";
    return Alarm.critical(
            AlarmKind.OLD_LOG, "cluster", "its log is an old copy, so all jobs are HELD")
        .becauseAtLength(old.evidence() + (old.obstacle().isEmpty() ? "" : "; " + old.obstacle()))
        .next(next + "; docs/troubleshooting.md#the-log-is-an-old-copy");
  }

  private void ofAgent(AgentState agent) {
    String id = agent.id().value();
    Drain drain = agent.drain();
    if (agent.hasStopped()) {
      return;
    }
    if (agent.status() == AgentStatus.REGISTERED) {
      agent
          .activeExclusions()
          .forEach(one -> alarms.add(ExclusionAlarms.of(state, ages, agent, one)));
    }
    if (agent.status() == AgentStatus.LOST) {
      alarms.add(
          Alarm.warning(AlarmKind.AGENT_LOST, id, "agent is lost")
              .because("last seen at " + HostPort.text(agent.dataHost(), agent.dataPort()))
              .since(agent.sinceWallMillis())
              .next(
                  drain == null
                      ? SupervisorAdvice.RESTART + ", or 'cairn agent remove " + id + "'"
                      : "cairn agent remove " + id));
    } else if (drain != null) {
      alarms.add(
          Alarm.warning(AlarmKind.AGENT_DRAINS, id, "takes no new tasks")
              .because("drained by " + drain.who())
              .since(drain.wallMillis())
              .next("cairn agent undrain " + id));
    }
  }

  private void ofJob(JobState job) {
    Optional<Alarm> alarm =
        switch (job.status()) {
          case FINISHED, CANCELLED -> Optional.empty();
          case FAILED -> Optional.of(blamingNewCode(job, failed(job)));
          case HELD -> Optional.of(held(job));
          case RUNNING, STOPPING -> running(job);
          case SUBMITTED, DEPLOYING, SALVAGING, RESTARTING -> Optional.of(notRunning(job));
        };
    alarm.ifPresent(alarms::add);
  }

  private static Alarm held(JobState job) {
    return job.budget().killsAgents()
        ? critical(job, AlarmKind.JOB_HELD, "is HELD: it keeps killing its agents")
            .becauseAtLength(job.reason())
            .next(HoldRules.remedy(job))
        : critical(job, AlarmKind.JOB_HELD, "is HELD: what it restores is damaged")
            .because(job.reason() + "\n" + HoldRules.remedy(job));
  }

  private static Alarm failed(JobState job) {
    String name = job.spec().name();
    return critical(job, AlarmKind.JOB_FAILED, "has FAILED for good")
        .next(
            advice(job)
                .map(Advice::command)
                .orElse("cairn job restart " + name + ", or 'cairn job cancel " + name + "'"));
  }

  private Optional<Alarm> running(JobState job) {
    Optional<Alarm> lost = lost(job);
    if (lost.filter(Alarm::isCritical).isPresent()) {
      return lost;
    }
    return runningWell(job).or(() -> lost).or(() -> rolledBack(job)).or(() -> scaling(job));
  }

  private static Optional<Alarm> scaling(JobState job) {
    return Optional.ofNullable(job.policy().isScaled() ? job.scaling().trouble() : null)
        .map(
            trouble ->
                Alarm.warning(AlarmKind.SCALING, job.spec().name(), "cannot follow its load")
                    .because(trouble.cause())
                    .next(trouble.remedy()));
  }

  /** Warns that the job does not run the version that a user last asked for. */
  private Optional<Alarm> rolledBack(JobState job) {
    Upgrade upgrade = job.versions().upgrade();
    if (upgrade == null
        || upgrade.status() != UpgradeStatus.ROLLED_BACK
        || ages.since(upgrade.sinceElapsedMillis()) > ROLLED_BACK_MILLIS) {
      return Optional.empty();
    }
    String name = job.spec().name();
    return Optional.of(
        Alarm.warning(
                AlarmKind.UPGRADE_ROLLED_BACK, name, "runs its old version: upgrade rolled back")
            .because(upgrade.reason())
            .next("cairn job logs " + name));
  }

  /**
   * Returns the alarm for checkpoint files that are missing from the blob store. The alarm is
   * critical if the newest checkpoint needs one of those files, because the job could then not
   * recover from a failure.
   */
  private static Optional<Alarm> lost(JobState job) {
    SegmentSet missing = job.files().missing();
    if (missing.size() == 0) {
      return Optional.empty();
    }
    String name = job.spec().name();
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    boolean needed = newest != null && job.files().lacks(newest.segments());
    String file = "jobs/" + job.id().value() + "/" + missing.all().iterator().next();
    String what = missing.size() + (missing.size() == 1 ? " file" : " files");
    Alarm alarm =
        needed
            ? Alarm.critical(
                AlarmKind.FILES_MISSING,
                name,
                what + " of checkpoint " + job.newestCompleted() + " lost")
            : Alarm.warning(AlarmKind.FILES_MISSING, name, what + " of older checkpoints lost");
    return Optional.of(
        alarm
            .because(
                "somebody deleted or damaged "
                    + file
                    + (needed ? "; all state is uploaded again" : ""))
            .next("cairn checkpoint list " + name));
  }

  private Optional<Alarm> runningWell(JobState job) {
    Optional<Alarm> failing = keepsFailing(job);
    return failing.filter(Alarm::isCritical).isPresent() ? failing : worse(job, failing);
  }

  /**
   * Returns the alarm about the job's checkpoints if that alarm is critical or if {@code otherwise}
   * is empty. In all other cases, returns {@code otherwise}.
   */
  private Optional<Alarm> worse(JobState job, Optional<Alarm> otherwise) {
    Optional<Alarm> checkpoints = new CheckpointAlarms(state, job, ages).worst();
    boolean counts = otherwise.isEmpty() || checkpoints.filter(Alarm::isCritical).isPresent();
    return counts ? checkpoints : otherwise;
  }

  /** The alarm is as old as the failure that repeats, and not as the job's latest status. */
  private static Alarm looping(JobState job, long failures, String what) {
    Alarm alarm = critical(job, AlarmKind.JOB_KEEPS_FAILING, what);
    List<Failure> groups = job.counters().history().groups();
    // A group with more failures than this loop has had also holds some of long ago.
    return groups.isEmpty() || groups.get(0).count() > failures
        ? alarm
        : alarm.since(groups.get(0).firstWallMillis());
  }

  private Optional<Alarm> keepsFailing(JobState job) {
    int inRow = job.budget().failuresInRow();
    if (inRow >= FAILURES) {
      String what = "failed " + inRow + " times since its last checkpoint";
      return Optional.of(blamingNewCode(job, looping(job, inRow, what)));
    }
    long recent = recentAttempts(job) - 1;
    if (recent < FAILURES || job.reason().isEmpty()) {
      return Optional.empty();
    }
    Alarm alarm =
        blamingNewCode(job, looping(job, recent, "failed " + recent + " times in a minute"));
    long runs = ages.ofStatus(job);
    // If the current attempt has already run longer than the recent ones did on average, the job
    // may have recovered. The alarm is then only a warning.
    boolean outlives = job.status() == JobStatus.RUNNING && runs > RECENT_MILLIS / recent;
    return Optional.of(outlives ? alarm.lessened() : alarm);
  }

  /**
   * Returns the number of attempts in the last minute. The count starts at the oldest attempt that
   * requested a checkpoint during that minute, and includes the current attempt. An attempt that
   * has ended with a drain, a rescale or an upgrade is left out, because it has not failed.
   */
  private long recentAttempts(JobState job) {
    long newest = job.attemptNumber().value();
    long oldest = newest;
    Set<Attempt> moved = new HashSet<>();
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (ages.since(checkpoint.requestedElapsedMillis()) > RECENT_MILLIS
          || newest - checkpoint.attempt().value() >= OldLogRules.ATTEMPT_GAP) {
        break;
      }
      oldest = checkpoint.attempt().value();
      boolean moves =
          checkpoint.kind() == CheckpointKind.RELOCATION
              || checkpoint.kind() == CheckpointKind.RESCALE
              || checkpoint.kind() == CheckpointKind.UPGRADE;
      if (moves && checkpoint.abort() == null && checkpoint.attempt().value() < newest) {
        moved.add(checkpoint.attempt());
      }
    }
    return newest - oldest + 1 - moved.size();
  }

  private Alarm notRunning(JobState job) {
    int needed = Slots.needed(state, job.spec().graph());
    long free = needed - shares.missingToStart(job);
    boolean waits = job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING;
    if (waits && needed > free) {
      return critical(job, AlarmKind.JOB_NOT_RUNNING, "does not run: too few free slots")
          .becauseAtLength(
              "it needs "
                  + needed
                  + ", "
                  + free
                  + " are free"
                  + new SlotShortage(state, shares, job).cause())
          .next(
              SupervisorAdvice.MORE_AGENTS + ", or make the job smaller with 'cairn job rescale'");
    }
    Optional<Alarm> failing = keepsFailing(job);
    if (failing.isPresent()) {
      return failing.get();
    }
    Alarm alarm =
        awaitingTasks(job, critical(job, AlarmKind.JOB_NOT_RUNNING, "is " + job.status()));
    if (ages.ofStatus(job) > NOT_RUNNING_MILLIS) {
      return alarm;
    }
    // A single restart causes only a warning. But several restarts in a row keep checkpoints from
    // completing, and the alarm about the checkpoints is then critical.
    return worse(job, Optional.of(alarm.lessened())).orElse(alarm);
  }

  /** A job that is deployed waits for its tasks, whatever has ended its last attempt. */
  private Alarm awaitingTasks(JobState job, Alarm alarm) {
    return ages.ofStatus(job) > NOT_RUNNING_MILLIS
        ? OpeningTasks.of(job)
            .map(tasks -> alarm.becauseAtLength(tasks).next("cairn job logs " + job.spec().name()))
            .orElse(alarm)
        : alarm;
  }

  /** Names the way back if the job has got new code lately, and no better cure is known. */
  private Alarm blamingNewCode(JobState job, Alarm alarm) {
    VersionHistory history = job.versions().history();
    PreviousVersion before = history.version(history.present() - 1);
    boolean recent =
        before != null
            && before.returnedTo() == 0
            && state.elapsedMillis() - before.replacedElapsedMillis() < NEW_CODE_MILLIS;
    return recent && advice(job).isEmpty()
        ? alarm.next(
            alarm.next()
                + "; if its new version is the cause, 'cairn job rollback "
                + job.spec().name()
                + "'")
        : alarm;
  }

  private static Optional<Advice> advice(JobState job) {
    return Advice.in(PrivateText.ofOlderRelease(job.reason()));
  }

  private static Alarm critical(JobState job, AlarmKind kind, String what) {
    String name = job.spec().name();
    Alarm alarm = Alarm.critical(kind, name, what).since(job.counters().statusSinceWallMillis());
    return advice(job)
        .map(advice -> alarm.becauseAtLength(advice.failure()).next(advice.command()))
        .orElseGet(() -> alarm.because(job.reason()).next("cairn job show " + name));
  }
}
