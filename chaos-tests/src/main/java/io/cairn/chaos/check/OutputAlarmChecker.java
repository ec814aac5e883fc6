package io.cairn.chaos.check;

import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.HealthInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the alarms about missing output against what {@link OutputChecker} has measured. A job
 * that has input but no output must have a critical alarm. A job whose output is steady must not
 * have the alarm {@code job-stands-still}. This class is not thread-safe.
 */
public final class OutputAlarmChecker {
  private static final String KIND = "job-stands-still";

  /**
   * How long an alarm may be late. The output and the alarms are read at different times, and
   * agents report to the leader only periodically.
   */
  private static final long PATIENCE_MILLIS = 5_000;

  /** Output counts as steady while no gap is longer than this. */
  private static final long GAP_MILLIS = 5_000;

  /**
   * Once the output has been steady for this long, the alarm must have cleared. The coordinators
   * detect a stall by looking at a job's recent past, and this time is longer than the period that
   * they look at.
   */
  private static final long STEADY_MILLIS = 30_000;

  private final OutputChecker output;
  private final Map<String, Long> steadySince = new HashMap<>();

  /**
   * For each stalled job whose alarm is missing, the time since which the answers of {@code GET
   * /health} have continuously lacked that alarm.
   */
  private final Map<String, Long> alarmMissingSince = new HashMap<>();

  private final Set<String> found = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private long looks;
  private long stallAlarms;

  /** Creates a checker that takes its measurements from {@code output}. */
  public OutputAlarmChecker(OutputChecker output) {
    this.output = output;
  }

  /** Checks an answer of {@code GET /health}. */
  public void look(long nowMillis, HealthInfo health) {
    looks++;
    for (OutputChecker.Stall job : output.stalls(nowMillis)) {
      if (job.excused() || job.millis() > GAP_MILLIS) {
        steadySince.put(job.job(), nowMillis);
      }
      long steady = nowMillis - steadySince.computeIfAbsent(job.job(), first -> nowMillis);
      Optional<AlarmInfo> alarm = alarm(job.job(), health);
      boolean stalls = alarm.filter(one -> one.kind().equals(KIND)).isPresent();
      stallAlarms += stalls ? 1 : 0;
      if (stalls && steady > STEADY_MILLIS) {
        find(
            job,
            "its output is steady, but at %d ms health said: %s",
            nowMillis,
            alarm.orElseThrow());
      }
      if (alarm.isPresent() || job.millis() <= job.allowedMillis()) {
        alarmMissingSince.remove(job.job());
      } else if (nowMillis - alarmMissingSince.computeIfAbsent(job.job(), first -> nowMillis)
          > PATIENCE_MILLIS) {
        find(job, "it has no output, but at %d ms health said: %s", nowMillis, health);
      }
    }
  }

  /**
   * Records that a request failed because no majority of the coordinators answered. The failed
   * request itself tells the user that something is wrong, so it counts as an alarm.
   */
  public void unanswered() {
    alarmMissingSince.clear();
  }

  private void find(OutputChecker.Stall job, String what, long nowMillis, Object answer) {
    if (found.add(job.job())) {
      violations.add(job.job() + ": " + what.formatted(nowMillis, answer));
    }
  }

  /** Returns the job's critical alarm. A job has at most one. */
  private static Optional<AlarmInfo> alarm(String job, HealthInfo health) {
    return health.alarms().stream()
        .filter(alarm -> alarm.critical() && alarm.subjects().contains(job))
        .findFirst();
  }

  /** Returns the verdict on all answers so far. */
  public Verdict verdict() {
    return Verdict.of("exactly the jobs without output have an alarm", looks, violations)
        .with(stallAlarms + " checks found an alarm about a stalled job");
  }
}
