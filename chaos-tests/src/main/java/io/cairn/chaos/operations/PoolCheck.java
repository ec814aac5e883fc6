package io.cairn.chaos.operations;

import io.cairn.admin.answer.JobInfo;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows the suite's pools, and checks that jobs run where they were sent. This class is
 * thread-safe.
 */
final class PoolCheck {
  static final String DEFAULT = "default";
  static final String APART = "apart";
  static final List<String> ALL = List.of(DEFAULT, APART);

  /** The only agent of the pool {@link #APART}. */
  static final String AGENT_APART = "a4";

  private final Findings findings;
  private final Set<Long> moved = ConcurrentHashMap.newKeySet();

  PoolCheck(Findings findings) {
    this.findings = findings;
  }

  static String of(String agent) {
    return agent.equals(AGENT_APART) ? APART : DEFAULT;
  }

  static String of(JobInfo job) {
    return job.pool().isEmpty() ? DEFAULT : job.pool();
  }

  /** Returns whether all tasks of the job's newest attempt are in its pool. */
  static boolean isAtHome(JobInfo job) {
    return job.placement().stream().allMatch(task -> of(task.agent()).equals(of(job)));
  }

  void aboutToMove(JobInfo job) {
    moved.add(job.id());
  }

  /** Checks one attempt. That of a moved job may be in the former pool until the round ends. */
  void attempt(JobInfo job) {
    boolean together =
        job.placement().stream().map(task -> of(task.agent())).distinct().count() <= 1;
    findings.check(
        Findings.Invariant.POOLS,
        moved.contains(job.id()) ? together : isAtHome(job),
        () -> "job %d of the pool %s runs on %s".formatted(job.id(), of(job), job.placement()));
  }
}
