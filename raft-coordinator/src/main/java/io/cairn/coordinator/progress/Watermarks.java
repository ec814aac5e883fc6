package io.cairn.coordinator.progress;

import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.progress.TaskCounters.Time;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Finds the watermarks of a job that stand still or run ahead, and where they come from. Pure. */
public final class Watermarks {
  /** A source that waits for input less than this part of its time reads as fast as it can. */
  private static final int SATURATED_IDLE_PERCENT = 20;

  private Watermarks() {}

  /**
   * A watermark that does not move although records come or wait behind it.
   *
   * @param source the task that holds it back
   * @param replaying whether that task's operator works off a backlog, which explains it: a
   *     watermark may stand until a file is read, or until the records of one day are
   */
  public record Stall(int source, long millis, boolean replaying) {}

  /** The watermark that has been held for longest; empty if none is. */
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
      TaskPace.Lately lately = pace.lately();
      boolean reads = lately.emittedPerSecond() > 0 || lately.blockedPercent() > 0;
      TaskCounters.Input input = pace.now().input();
      Double grows = lately.leftPerSecond();
      boolean catchesUp = input != null && input.left() > 0 && grows != null && grows < 0;
      if (reads && (catchesUp || pace.idlePercent() < SATURATED_IDLE_PERCENT)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The task with the greatest watermark of those that should not be ahead of the clock; -1 if
   * there is none. Behind a source that may be ahead, any task may be.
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

  /** By how much the greatest watermark of the job is ahead of the clock; 0 if it is not. */
  public static long aheadMillis(JobProgress job, long nowMillis) {
    return aheadMillis(job, foremost(job, task -> true), nowMillis);
  }

  /** The same of one task's watermark. */
  static long aheadMillis(JobProgress job, int task, long nowMillis) {
    Time time = timeOf(job, task);
    return time == null || time.millis() <= nowMillis ? 0 : time.millis() - nowMillis;
  }

  /** The source task that determines a task's watermark, as far as the tasks are heard of. */
  static int origin(JobProgress job, int from) {
    int task = from;
    Set<Integer> seen = new HashSet<>();
    while (seen.add(task)) { // as long as the answers lead on: they are not of one moment
      Time here = timeOf(job, task);
      task = here == null || timeOf(job, here.heldBy()) == null ? task : here.heldBy();
    }
    return task;
  }

  /** A source task with its slowest split: {@code orders/2: partition-7}. */
  static String name(JobProgress job, int source) {
    Time time = timeOf(job, source);
    String split = time == null || time.part().isEmpty() ? "" : ": " + time.part();
    return job.graph().taskName(source) + split;
  }

  static @Nullable Time timeOf(JobProgress job, int task) {
    TaskPace pace = job.tasks().get(task);
    return pace == null ? null : pace.now().time();
  }
}
