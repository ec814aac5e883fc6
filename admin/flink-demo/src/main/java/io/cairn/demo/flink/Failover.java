package io.cairn.demo.flink;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * What the loss of its leader has cost one engine.
 *
 * @param checkpointCompleted whether the checkpoint that was in progress at the kill has completed
 * @param untilNewOutput the time from the kill until orders that were read after the kill were
 *     committed
 * @param output the sorted rows that the job has committed in the end
 */
record Failover(
    boolean checkpointCompleted,
    int restartedTasks,
    long repeatedOrders,
    Duration untilNewOutput,
    long committedOrders,
    List<String> output) {
  private static final long ORDERS_BEFORE_KILL = 4_000;

  /** The source stays below this order until the kill, so that most of the input comes after it. */
  private static final long LIMIT_BEFORE_KILL = 8_000;

  /**
   * The source keeps this many orders back until new output has been seen. The input must outlast
   * the failover, because the table's sink commits without a checkpoint when its input ends.
   */
  private static final long KEPT_BACK = 1_000;

  /** One kill does not make a source task start more often than this. */
  private static final int MAX_STARTS = 3;

  /**
   * Runs the job to its end, and kills the leader in the middle of a checkpoint.
   *
   * @throws DisturbedException if the job restarts for another reason than the kill
   */
  static Failover measure(Engine engine, DemoJob job, Consumer<String> say) throws Exception {
    Signals signals = job.signals();
    Steps before = new Steps(engine, job, 1, "the job has restarted before the kill");
    Steps after = new Steps(engine, job, MAX_STARTS, "the job keeps restarting after the kill");
    signals.allowUpTo(LIMIT_BEFORE_KILL);
    engine.start(job);
    before.await("the job commits output", () -> job.committedOrders() >= ORDERS_BEFORE_KILL);
    signals.holdNextCheckpoint();
    before.await("a checkpoint is in progress", () -> signals.heldCheckpoint() > 0);
    long checkpoint = signals.heldCheckpoint();
    say.accept("killing the leader during checkpoint " + checkpoint);
    before.await("the cluster names its leader", engine::killLeader);
    long killedNanos = System.nanoTime();
    long processed = job.processedOrders();
    signals.allowUpTo(job.orders() - KEPT_BACK);
    signals.release();
    after.await("the job commits new output", () -> job.committedOrders() > processed);
    Duration untilNewOutput = Duration.ofNanos(System.nanoTime() - killedNanos);
    AtomicReference<Optional<Boolean>> completed = new AtomicReference<>(Optional.empty());
    after.await(
        "the new leader knows what became of checkpoint " + checkpoint,
        () -> {
          completed.set(engine.hasCompleted(checkpoint));
          return Objects.requireNonNull(completed.get()).isPresent();
        });
    say.accept("new output is committed; waiting for the end of the input");
    signals.allowUpTo(Long.MAX_VALUE);
    after.await("the job has finished", engine::hasFinished);
    return new Failover(
        Objects.requireNonNull(completed.get()).orElseThrow(),
        job.taskStarts() - DemoJob.PARALLELISM,
        job.processedOrders() - job.orders(),
        untilNewOutput,
        job.committedOrders(),
        job.output());
  }

  /** Waits for steps during which each source task may have started a limited number of times. */
  private record Steps(Engine engine, DemoJob job, int maxStarts, String otherwise) {
    void await(String what, Callable<Boolean> condition) throws Exception {
      Await.until(
          engine,
          what,
          () -> {
            if (job.taskStarts() > maxStarts * DemoJob.PARALLELISM) {
              throw new DisturbedException(otherwise);
            }
            return condition.call();
          });
    }
  }
}
