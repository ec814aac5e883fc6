package io.cairn.flink.adapter.task;

import io.cairn.flink.adapter.plan.ExactRestore;
import io.cairn.flink.adapter.version.FlinkApi;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.streaming.api.functions.source.legacy.InputFormatSourceFunction;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.streaming.api.operators.StreamSource;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.tasks.OperatorChain;
import org.apache.flink.streaming.runtime.tasks.mailbox.Mail;
import org.apache.flink.streaming.runtime.tasks.mailbox.TaskMailbox;
import org.apache.flink.util.FlinkException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a legacy {@code SourceFunction}, which has a loop of its own, on a separate thread. As in
 * Flink, that thread also runs the chained operators, under the {@link CheckpointLock}.
 */
@SuppressWarnings("deprecation") // SourceFunction is deprecated, but jobs and SQL still use it
final class FunctionInput implements ChainInput {
  /** How long a cancelled function may take to return. */
  private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(10);

  /** How often a cancelled function is interrupted, because it may swallow an interrupt. */
  private static final long INTERRUPT_INTERVAL_MILLIS = 200;

  /** The shortest time over which the load of the function's thread is measured. */
  private static final Duration MEASUREMENT = Duration.ofMillis(500);

  private final StreamSource<Object, ?> source;
  private final OperatorChain<Object, ?> chain;
  private final FunctionOutput output;
  private final CheckpointLock lock;
  private final SubtaskEnvironment environment;
  private final Mailbox mailbox;

  private volatile boolean returned;
  private volatile @Nullable Thread thread;

  /** Whether the function was told to return although its input goes on. */
  private boolean stopped;

  private long measuredNanos = System.nanoTime();
  private long measuredBusyNanos;
  private double share;

  FunctionInput(
      StreamSource<Object, ?> source,
      OperatorChain<Object, ?> chain,
      CheckpointLock lock,
      SubtaskEnvironment environment) {
    this.source = source;
    this.chain = chain;
    this.lock = lock;
    this.environment = environment;
    this.mailbox = environment.mailbox();
    this.output = new FunctionOutput(chain.getMainOperatorOutput(), lock, environment);
  }

  @Override
  public boolean read(int budget) {
    start();
    return false;
  }

  private void start() {
    if (thread == null && !returned) {
      String name = "Legacy Source Thread - " + environment.getTaskInfo().getTaskNameWithSubtasks();
      thread = new Thread(this::runFunction, name);
      thread.setDaemon(true);
      thread.start();
    }
  }

  @Override
  public Optional<Thread> ownThread() {
    return Optional.ofNullable(thread);
  }

  private void runFunction() {
    try {
      // The operator is bypassed to give the function a gated context, unless the operator does
      // more
      // than to create Flink's own context.
      ExecutionConfig config = source.getExecutionConfig();
      if (source.getClass() == StreamSource.class && config.getLatencyTrackingInterval() <= 0) {
        SourceFunction.SourceContext<Object> flinks =
            FlinkApi.sourceContext(source, lock.monitor(), output);
        source.getUserFunction().run(output.gated(flinks));
      } else {
        source.run(lock.monitor(), output, chain);
      }
      returned = true;
      mailbox.putIfOpen(new Mail(() -> {}, TaskMailbox.MAX_PRIORITY, "the function has returned"));
    } catch (Throwable e) { // the job's code may throw anything
      mailbox.fail(e);
    }
  }

  @Override
  public double share() {
    long now = System.nanoTime();
    if (now - measuredNanos >= MEASUREMENT.toNanos()) {
      long busy = output.busyNanos();
      share = Math.min(1, (double) (busy - measuredBusyNanos) / (now - measuredNanos));
      measuredNanos = now;
      measuredBusyNanos = busy;
    }
    return share;
  }

  /**
   * Reads the few rows of SQL's {@code VALUES} to their end before the barrier. An {@code
   * InputFormat} stores no position, so a snapshot in the middle of its input makes a restore
   * repeat records, as in Flink.
   */
  @Override
  public void beforeBarrier() throws Exception {
    if (source.getUserFunction() instanceof InputFormatSourceFunction<?> function
        && function.getFormat().getClass().getName().equals(ExactRestore.VALUES_FORMAT)) {
      start();
      awaitReturn(() -> false);
    }
  }

  @Override
  public void drain() throws Exception {
    if (thread == null) {
      returned = true;
    } else if (!returned) {
      lock.run(source::stop);
    }
    awaitReturn(() -> false);
  }

  /** Lets the function return, so that it emits all that it has taken from its input. */
  @Override
  public void stop(BooleanSupplier aborted) throws Exception {
    if (thread != null) {
      stopped = true;
      lock.run(source::stop);
      awaitReturn(aborted);
      if (!returned) {
        resume();
      }
    }
  }

  /**
   * Runs mail until the function has returned. A failure of the attempt also ends the wait, because
   * the task's thread is then interrupted.
   */
  private void awaitReturn(BooleanSupplier givenUp) throws Exception {
    while (!returned && !givenUp.getAsBoolean()) {
      mailbox.checkFailure();
      mailbox.take(TaskMailbox.MIN_PRIORITY).run();
    }
  }

  @Override
  public void pause() {
    lock.pause();
  }

  @Override
  public void resume() throws Exception {
    if (stopped) {
      throw new FlinkException(
          "the savepoint with which the job should stop has failed, and a source function that was"
              + " stopped for it cannot go on");
    }
    lock.resume();
  }

  @Override
  public boolean hasEnded() {
    return returned && !stopped;
  }

  @Override
  public boolean hasEmitted() {
    return output.hasEmitted();
  }

  @Override
  public void endInput() throws Exception {
    chain.endInput(1);
  }

  @Override
  public void emitMaxWatermark() {
    chain.getMainOperatorOutput().emitWatermark(Watermark.MAX_WATERMARK);
  }

  @Override
  public void cancel() {
    output.close();
    try {
      if (!returned) {
        source.cancel();
      }
    } finally {
      if (thread != null) {
        join(thread);
      }
    }
  }

  /**
   * Waits for the function's thread. A thread that may use keyed state is awaited without a limit,
   * because the task's key-value store is closed afterwards.
   */
  private void join(Thread running) {
    boolean patient = environment.settings().hasKeyedState();
    long deadline = System.nanoTime() + CANCEL_TIMEOUT.toNanos();
    boolean interrupted = false;
    while (running.isAlive() && (patient || deadline - System.nanoTime() > 0)) {
      running.interrupt();
      try {
        running.join(INTERRUPT_INTERVAL_MILLIS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (running.isAlive()) {
      lock.abandon();
      throw new IllegalStateException(
          "the source function of '%s' has not returned within %d s after it was cancelled"
              .formatted(environment.getTaskInfo().getTaskName(), CANCEL_TIMEOUT.toSeconds()));
    }
  }
}
