package io.cairn.agent.report;

import io.cairn.protocol.v1.TaskActivity;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Chooses the tasks whose progress the next heartbeat reports. Every task is reported every two
 * seconds. If there are too many for one heartbeat, the following heartbeats carry the rest. The
 * first records of new code are reported at once, because the output of an upgraded job pauses
 * until the leader knows of them. Only the agent's decision thread may use this class.
 */
public final class ProgressToReport {
  /** The maximum number of tasks in one heartbeat. Each task takes about 60 bytes. */
  static final int MOST = 2_000;

  static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LongSupplier nanoClock;
  private final Supplier<List<TaskActivity>> look;
  private List<TaskActivity> rest = List.of();
  private long lookedAt;
  private final Supplier<List<TaskActivity>> onProbation;

  /** The first steps of the tasks on probation that have been reported. */
  private Set<FirstStep> reported = Set.of();

  /** A task has read, or has also emitted, its first record. */
  private record FirstStep(long job, long attempt, int task, boolean emitted) {}

  public ProgressToReport(
      LongSupplier nanoClock,
      Supplier<List<TaskActivity>> look,
      Supplier<List<TaskActivity>> onProbation) {
    this.onProbation = onProbation;
    this.nanoClock = nanoClock;
    this.look = look;
    this.lookedAt = nanoClock.getAsLong() - EVERY_NANOS;
  }

  /** Returns whether a task on probation has got further with its first record. */
  public boolean hasFirstInput() {
    return !reported.containsAll(firstSteps());
  }

  private Set<FirstStep> firstSteps() {
    return onProbation.get().stream()
        .filter(task -> task.getRead() > 0 || task.getEmitted() > 0)
        .map(
            task ->
                new FirstStep(
                    task.getJobId(), task.getAttempt(), task.getTask(), task.getEmitted() > 0))
        .collect(Collectors.toSet());
  }

  /** Returns the reports for the next heartbeat. The list is often empty. */
  public List<TaskActivity> next() {
    long now = nanoClock.getAsLong();
    if (rest.isEmpty() && (now - lookedAt >= EVERY_NANOS || hasFirstInput())) {
      reported = firstSteps();
      lookedAt = now;
      rest = look.get();
    }
    int count = Math.min(MOST, rest.size());
    List<TaskActivity> sent = rest.subList(0, count);
    rest = rest.subList(count, rest.size());
    return sent;
  }
}
