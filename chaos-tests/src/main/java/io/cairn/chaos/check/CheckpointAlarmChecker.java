package io.cairn.chaos.check;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the coordinators raise a critical alarm when a running job goes too long without
 * completing a checkpoint. The limit is three checkpoint intervals or three times the median
 * duration of the job's checkpoints, whichever is longer. It is never less than 10 s.
 *
 * <p>The checker polls the admin API, and uses its own clock to measure how long a job has gone
 * without a checkpoint. It shares no code with the rules by which coordinators raise alarms. This
 * class is not thread-safe.
 */
public final class CheckpointAlarmChecker {

  private static final long AT_LEAST_MILLIS = 10_000;
  private static final int INTERVALS = 3;

  /**
   * How long a required alarm may be missing before that counts as a violation. The jobs and the
   * alarms are fetched by separate requests. A checkpoint may complete between the two requests, so
   * that the job still looks overdue although its alarm has already cleared.
   */
  private static final long PATIENCE_MILLIS = 5_000;

  private final long intervalMillis;
  private final Map<Long, JobProgress> jobs = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private long looks;
  private long alarmed;
  private long lookedAtMillis;
  private boolean unanswered;

  /**
   * What the checker knows about one job.
   *
   * @param completed the id of the job's newest completed checkpoint
   * @param sinceMillis when the checker first saw that checkpoint
   * @param alarmMissingMillis since when the required alarm has been missing, or -1 if none is
   *     missing
   * @param found whether the missing alarm has already been reported as a violation
   */
  private record JobProgress(
      long completed, long sinceMillis, long alarmMissingMillis, boolean found) {
    JobProgress withAlarmMissing(long millis) {
      return new JobProgress(completed, sinceMillis, millis, found);
    }

    JobProgress later(long millis) {
      return new JobProgress(completed, sinceMillis + millis, -1, found);
    }
  }

  /** Creates a checker for jobs that all have this checkpoint interval. */
  public CheckpointAlarmChecker(long intervalMillis) {
    this.intervalMillis = intervalMillis;
  }

  /**
   * Checks one set of answers from the API.
   *
   * @param jobs the answer of {@code GET jobs}
   * @param health the answer of {@code GET health}, requested after {@code jobs}
   * @param checkpoints each job's checkpoints by job id, newest first; a job without an entry is
   *     not checked
   */
  public void look(
      long nowMillis,
      List<JobInfo> jobs,
      HealthInfo health,
      Map<Long, List<CheckpointInfo>> checkpoints) {
    looks++;
    if (unanswered) {
      long away = nowMillis - lookedAtMillis;
      this.jobs.replaceAll((id, progress) -> progress.later(away));
    }
    unanswered = false;
    lookedAtMillis = nowMillis;
    for (JobInfo job : jobs) {
      long id = job.id();
      long completed = job.lastCompleted();
      JobProgress before = this.jobs.get(id);
      boolean counts =
          !job.hasEnded() && job.checkpointing().equals("ON") && checkpoints.containsKey(id);
      if (before == null || before.completed() != completed || !counts) {
        this.jobs.put(id, new JobProgress(completed, nowMillis, -1, false));
        continue;
      }
      long stalledMillis = nowMillis - before.sinceMillis();
      if (stalledMillis <= allowed(checkpoints.getOrDefault(id, List.of()))) {
        continue;
      }
      if (hasCriticalAlarm(job.name(), health)) {
        alarmed++;
        this.jobs.put(id, before.withAlarmMissing(-1));
      } else if (before.alarmMissingMillis() < 0) {
        this.jobs.put(id, before.withAlarmMissing(nowMillis));
      } else if (!before.found() && nowMillis - before.alarmMissingMillis() > PATIENCE_MILLIS) {
        violations.add(
            "%s completed no checkpoint for %d ms, but at %d ms health said: %s"
                .formatted(job.name(), stalledMillis, nowMillis, health.alarms()));
        this.jobs.put(id, new JobProgress(completed, before.sinceMillis(), nowMillis, true));
      }
    }
  }

  /**
   * Records that a request failed because no majority of the coordinators answered. No alarm is
   * required then, because the failed request itself tells the user that something is wrong. The
   * outage is not counted as time without a checkpoint, because coordinators that were all down
   * cannot know how long the outage lasted.
   */
  public void unanswered() {
    unanswered = true;
  }

  private long allowed(List<CheckpointInfo> checkpoints) {
    List<Long> durations = new ArrayList<>();
    for (CheckpointInfo checkpoint : checkpoints) {
      if (Set.of("COMPLETED", "SUBSUMED").contains(checkpoint.state())) {
        durations.add(checkpoint.durationMillis());
      }
    }
    Collections.sort(durations);
    long usual = durations.isEmpty() ? 0 : durations.get(durations.size() / 2);
    return Math.max(AT_LEAST_MILLIS, INTERVALS * Math.max(intervalMillis, usual));
  }

  private static boolean hasCriticalAlarm(String job, HealthInfo health) {
    return health.alarms().stream()
        .anyMatch(alarm -> alarm.critical() && alarm.subjects().contains(job));
  }

  /** Returns the verdict on all answers so far. */
  public Verdict verdict() {
    return Verdict.of("a job without checkpoints has an alarm", looks, violations)
        .with(alarmed + " checks found an overdue checkpoint and its alarm");
  }
}
