package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.JobTrouble;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.coordinator.progress.JobProgress;
import io.cairn.coordinator.progress.MissedGoals;
import io.cairn.coordinator.progress.Trouble;
import io.cairn.coordinator.progress.TroubleMemory;
import io.cairn.coordinator.progress.TroubleRules;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Pace;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Tracks the problems that keep the output of jobs from reaching its destination. The leader
 * detects and remembers these problems. During a health check, any coordinator can fetch the
 * leader's list and turn it into alarms. This class is not thread-safe.
 */
public final class JobTroubles {
  /**
   * The maximum number of problems that are reported to another coordinator. Each takes up to about
   * 700 bytes.
   */
  private static final int MOST = 300;

  private Map<JobId, TroubleMemory> jobs = Map.of();

  public static JobTrouble describe(JobState job, Trouble trouble) {
    return new JobTrouble(
        job.spec().name(),
        AlarmKind.valueOf(trouble.kind().name()).word(),
        trouble.operator(),
        (trouble.critical() ? Severity.CRITICAL : Severity.WARNING).word(),
        trouble.what(),
        trouble.why(),
        trouble.forMillis(),
        trouble.cure());
  }

  /**
   * Updates the problems of all jobs that have not ended, and forgets the other jobs.
   *
   * @param nowMillis the time by a monotonic clock. The other methods with this parameter need the
   *     same clock
   * @param wallMillis the time in milliseconds since 1970
   */
  public void judge(
      ClusterState state, Function<JobState, JobProgress> heard, long nowMillis, long wallMillis) {
    Map<JobId, TroubleMemory> next = new HashMap<>();
    for (JobState job : state.jobs().values()) {
      if (job.status().isEnded()) {
        continue;
      }
      TroubleMemory memory = jobs.getOrDefault(job.id(), TroubleMemory.EMPTY);
      JobProgress progress = heard.apply(job);
      if (progress.tasks().isEmpty()) {
        next.put(job.id(), memory.unchanged(nowMillis));
      } else {
        long every = Pace.of(job, state.elapsedMillis()).everyMillis();
        List<Trouble> known = memory.troubles(nowMillis);
        List<Trouble> found = new ArrayList<>(TroubleRules.of(progress, known, every, wallMillis));
        found.addAll(MissedGoals.of(job, progress.waits(), known));
        next.put(job.id(), memory.with(found, nowMillis));
      }
    }
    jobs = next;
  }

  /** Forgets all problems, because this coordinator is not the leader. */
  public void forget() {
    jobs = Map.of();
  }

  public List<Trouble> of(JobId job, long nowMillis) {
    return jobs.getOrDefault(job, TroubleMemory.EMPTY).troubles(nowMillis);
  }

  /** Returns the problems of all jobs, the critical ones first. */
  public List<JobTrouble> all(ClusterState state, long nowMillis) {
    List<JobTrouble> all = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      of(job.id(), nowMillis).forEach(trouble -> all.add(describe(job, trouble)));
    }
    all.sort(Comparator.comparing(one -> !one.severity().equals(Severity.CRITICAL.word())));
    return List.copyOf(all.subList(0, Math.min(MOST, all.size())));
  }

  /**
   * Returns an alarm for each problem in the coordinators' answers. These alarms are shown even if
   * the job has other alarms, because only they name the external server that is involved. A newer
   * release may report kinds of problems that this release does not know, and those are left out.
   *
   * @param now the time in milliseconds since 1970, by the {@link LogClock}
   */
  static List<Alarm> alarms(List<Answer> answers, long now) {
    List<Alarm> alarms = new ArrayList<>();
    Set<List<String>> seen = new HashSet<>();
    for (JobTrouble row : Answer.rows(answers, ReplicaInfo.Observations::jobTroubles)) {
      boolean critical = row.severity().equals(Severity.CRITICAL.word());
      Severity severity = critical ? Severity.CRITICAL : Severity.WARNING;
      if (seen.add(List.of(row.job(), row.kind(), row.what()))) {
        Arrays.stream(AlarmKind.values())
            .filter(kind -> kind.word().equals(row.kind()))
            .map(kind -> Alarm.of(severity, kind, row.job(), row.what()))
            .map(
                alarm ->
                    alarm.becauseAtLength(row.why()).since(now - row.forMillis()).next(row.next()))
            .forEach(alarms::add);
      }
    }
    return alarms;
  }
}
