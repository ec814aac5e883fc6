package io.cairn.coordinator.progress;

import io.cairn.coordinator.progress.TaskCounters.Time;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the watermarks of a job that are stalled or ahead of the clock, and traces them to their
 * sources. This class has no side effects.
 */
public final class Watermarks {
  /** A source that is idle for less than this share of its time is reading at full speed. */
  private static final int SATURATED_IDLE_PERCENT = 20;

  private Watermarks() {}

  /**
   * A watermark that does not advance although records are arriving or waiting.
   *
   * @param source the source task that holds the watermark back
   * @param replaying whether that source is working through a backlog. A stall is normal then: the
   *     watermark may stay the same until a whole file or a whole day of records has been read.
   */
  public record Stall(int source, long millis, boolean replaying) {}

  /** Returns the watermark that has been stalled longest, or empty if none is stalled. */
  public static Optional<Stall> stall(JobProgress job) {
    int held = -1;
    long millis = 0;
    for (Map.Entry<Integer, TaskPace> each : job.tasks().entrySet()) {
      long own = each.getValue().now().health().watermarkHeldMillis();
      if (own > millis) {
        held = each.getKey();
        millis = own;
      }
    }
    if (held < 0) {
      return Optional.empty();
    }
    int source = origin(job, held);
    return Optional.of(new Stall(source, millis, replays(job, job.graph().operatorOf(source))));
  }

  private static boolean replays(JobProgress job, OperatorNode source) {
    int first = job.graph().firstTask(source.id());
    for (TaskPace pace : job.tasks().subMap(first, first + source.parallelism()).values()) {
      TaskPace.Recent recent = pace.recent();
      boolean reads = job.inputPerSecond(pace) > 0 || recent.blockedPercent() > 0;
      TaskCounters.Input input = pace.now().input();
      Double grows = recent.leftPerSecond();
      boolean catchesUp = input != null && input.left() > 0 && grows != null && grows < 0;
      if (reads && (catchesUp || pace.idlePercent() < SATURATED_IDLE_PERCENT)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the task with the highest watermark, or -1 if there is none. Tasks that may
   * legitimately be ahead of the clock are ignored. A source can be configured to allow future
   * timestamps, and the tasks downstream of it may then be ahead too. So if the job has such a
   * source, only its other sources are considered.
   */
  static int foremostUnexpected(JobProgress job) {
    Set<Integer> allowed = new HashSet<>();
    for (int source : job.graph().sources()) {
      Time time = timeOf(job, source);
      if (time != null && time.futureAllowed()) {
        allowed.add(source);
      }
    }
    return foremost(
        job, task -> allowed.isEmpty() || (job.graph().isSource(task) && !allowed.contains(task)));
  }

  private static int foremost(JobProgress job, IntPredicate among) {
    int foremost = -1;
    long greatest = Long.MIN_VALUE;
    for (int task : job.tasks().keySet()) {
      Time time = timeOf(job, task);
      if (time != null && time.isTime() && time.millis() > greatest && among.test(task)) {
        foremost = task;
        greatest = time.millis();
      }
    }
    return foremost;
  }

  /** Returns how far the job's highest watermark is ahead of the clock, or 0 if it is not. */
  public static long aheadMillis(JobProgress job, long nowMillis) {
    return aheadMillis(job, foremost(job, task -> true), nowMillis);
  }

  /** Returns how far a task's watermark is ahead of the clock, or 0 if it is not. */
  static long aheadMillis(JobProgress job, int task, long nowMillis) {
    Time time = timeOf(job, task);
    return time == null || time.millis() <= nowMillis ? 0 : time.millis() - nowMillis;
  }

  /**
   * Returns the source task that determines a task's watermark. The search stops early if an
   * upstream task has not reported.
   */
  static int origin(JobProgress job, int from) {
    int task = from;
    Set<Integer> seen = new HashSet<>();
    while (seen.add(task)) { // The reports were taken at different times, so guard against a cycle.
      Time here = timeOf(job, task);
      task = here == null || !job.tasks().containsKey(here.heldBy()) ? task : here.heldBy();
    }
    return task;
  }

  /** Names a source task and its slowest split, as in {@code orders/2: partition-7}. */
  static String name(JobProgress job, int source) {
    Time time = timeOf(job, source);
    String split = time == null || time.split().isEmpty() ? "" : ": " + time.split();
    return job.graph().taskName(source) + split;
  }

  static @Nullable Time timeOf(JobProgress job, int task) {
    TaskPace pace = job.tasks().get(task);
    return pace == null ? null : pace.now().time();
  }
}
