package io.cairn.agent.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long the thread of an operator chain has been in one call of the job's code. The
 * chain is sampled every few seconds. If it has neither finished a turn nor moved a record between
 * two samples, its stack shows whose code holds it up. The same thread must take all samples.
 */
final class StuckCall {
  /** A thread that waits in these packages waits for credit, a snapshot or mail. */
  private static final List<String> ENGINE =
      List.of(
          "io.cairn.agent.",
          "io.cairn.api.",
          "io.cairn.storage.",
          "io.cairn.flink.adapter.",
          "org.apache.flink.streaming.runtime.tasks.");

  /** A thread that is anywhere inside these packages waits for a store or for the disk. */
  private static final List<String> STORES = List.of("io.cairn.storage.blob.", "org.rocksdb.");

  private static final List<String> JDK = List.of("java.", "jdk.", "sun.");
  private static final int FRAMES = 64;

  /** Reading a stack pauses the JVM briefly, so it is not done more often. */
  private static final long SHORTEST_STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A longer time between two samples may be a pause of the whole process. */
  private static final long LONGEST_STEP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private long progress = -1;
  private long sampledNanos;
  private TaskActivity.Stuck stuck = TaskActivity.Stuck.NOT;

  /**
   * Takes a sample.
   *
   * @param counter a number that grows whenever the chain finishes a turn, moves a record, or waits
   *     in its inbox
   * @param outage whether a source or a sink of the chain reports an outage
   */
  TaskActivity.Stuck look(
      long counter, boolean outage, Supplier<List<StackTraceElement>> stack, long nowNanos) {
    long step = Math.min(LONGEST_STEP_NANOS, nowNanos - sampledNanos);
    if (counter != progress || outage) {
      progress = counter;
      sampledNanos = nowNanos;
      stuck = TaskActivity.Stuck.NOT;
    } else if (step >= SHORTEST_STEP_NANOS) {
      sampledNanos = nowNanos;
      stuck =
          frameOfJob(stack.get())
              .map(frame -> new TaskActivity.Stuck(stuck.nanos() + step, frame))
              .orElse(stuck);
    }
    return stuck;
  }

  private static Optional<String> frameOfJob(List<StackTraceElement> stack) {
    if (stack.stream().anyMatch(frame -> isIn(STORES, frame))) {
      return Optional.empty();
    }
    return stack.stream()
        .filter(frame -> !isIn(JDK, frame))
        .findFirst()
        .filter(frame -> !isIn(ENGINE, frame))
        .map(frame -> frame.getClassName() + "." + frame.getMethodName());
  }

  private static boolean isIn(List<String> packages, StackTraceElement frame) {
    return packages.stream().anyMatch(frame.getClassName()::startsWith);
  }

  /**
   * Returns the stack of the thread, or that of the thread whose lock it waits for. A Flink source
   * may run the chain on a thread of its own, under a lock.
   */
  @SuppressWarnings("deprecation") // Java 17 does not have the successor of getId.
  static List<StackTraceElement> stackOf(@Nullable Thread thread) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    ThreadInfo info = thread == null ? null : threads.getThreadInfo(thread.getId(), FRAMES);
    if (info != null && info.getLockOwnerId() > 0) {
      ThreadInfo owner = threads.getThreadInfo(info.getLockOwnerId(), FRAMES);
      info = owner == null ? info : owner;
    }
    return info == null ? List.of() : List.of(info.getStackTrace());
  }
}
