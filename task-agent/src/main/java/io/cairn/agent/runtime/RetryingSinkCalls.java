package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.task.SinkCalls;
import io.cairn.api.DeliveryProgress;
import io.cairn.process.Daemons;
import io.cairn.storage.blob.BlobRefusedException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * A sink's calls to its store, on a thread beside the task's: what fails there is tried again, with
 * growing pauses, while the task goes on. Any thread.
 */
final class RetryingSinkCalls implements SinkCalls {
  private static final Logger log = LoggerFactory.getLogger(RetryingSinkCalls.class);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  /** Refused so often in a row, by a permission or a quota, the task fails: a person must help. */
  private static final int MOST_REFUSALS = 5;

  /** For a client that is just being interrupted; what it still does is of names used once. */
  private static final long CLOSE_WITHIN_MILLIS = 3_000;

  private final String name;
  private final Consumer<Throwable> failed;
  private final ThreadPoolExecutor thread;

  /** What the log is told of the task, by each of its threads. */
  private final @Nullable Map<String, String> logged = MDC.getCopyOfContextMap();

  /** When each call that has not succeeded yet was added, the oldest first. */
  private final Queue<Long> undone = new ConcurrentLinkedQueue<>();

  private final LongSupplier nanoClock;
  private volatile @Nullable DeliveryWatch watch;
  private volatile String trouble = "";

  /**
   * Has a thread while there is something to do.
   *
   * @param name of the task, for people
   * @param failed told what ends the task; after that nothing is done any more
   */
  RetryingSinkCalls(String name, Consumer<Throwable> failed) {
    this(name, failed, System::nanoTime);
  }

  /** The same, with the clock by which the age of calls is measured. */
  RetryingSinkCalls(String name, Consumer<Throwable> failed, LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.name = name;
    this.failed = failed;
    this.thread =
        new ThreadPoolExecutor(
            1, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), this::newThread);
    thread.allowCoreThreadTimeOut(true);
  }

  private Thread newThread(Runnable work) {
    Runnable told =
        () -> {
          MDC.setContextMap(logged == null ? Map.of() : logged);
          work.run();
        };
    return Daemons.of(name + " output", told);
  }

  @Override
  public void add(Errand errand) {
    undone.add(nanoClock.getAsLong());
    try {
      thread.execute(() -> untilDone(errand));
    } catch (RejectedExecutionException e) {
      log.debug("{} is over, and does nothing more at its store", name);
    }
  }

  @Override
  public CompletableFuture<Void> done() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (undone.isEmpty()) {
      done.complete(null);
    } else {
      add(() -> done.complete(null));
    }
    return done;
  }

  /** Why the store has not taken the last thing yet, for people; empty when all is well. */
  String trouble() {
    return trouble;
  }

  @Override
  public void watch(Supplier<Optional<DeliveryProgress>> progress) {
    watch = new DeliveryWatch(name, progress, nanoClock);
  }

  /** What waits for the store; null for a sink that makes its calls on the task's thread. */
  TaskHealth.@Nullable Delivery delivery() {
    DeliveryWatch watching = watch;
    Long oldest = undone.peek();
    long age = oldest == null ? 0 : nanoClock.getAsLong() - oldest;
    return watching == null ? null : watching.look(age, trouble);
  }

  private void succeeded() {
    undone.remove();
    DeliveryWatch watching = watch;
    if (watching != null) {
      watching.progressed();
    }
  }

  private void untilDone(Errand errand) {
    Duration pause = FIRST_PAUSE;
    int refusals = 0;
    while (!thread.isShutdown()) {
      try {
        errand.run();
        trouble = "";
        succeeded();
        return;
      } catch (NoSuchFileException e) {
        end(e);
      } catch (IOException e) {
        refusals = e instanceof BlobRefusedException ? refusals + 1 : 0;
        if (refusals >= MOST_REFUSALS) {
          end(e);
        } else if (!thread.isShutdown()) {
          if (trouble.isEmpty()) {
            log.warn("the output of {} waits for its store: {}", name, OneLine.of(e));
          }
          trouble = OneLine.of(e);
          pause = rest(pause);
        }
      } catch (Throwable e) { // the job's code may throw anything at all
        end(e);
      }
    }
  }

  private void end(Throwable why) {
    if (!thread.isShutdown()) {
      thread.shutdownNow();
      failed.accept(why);
    }
  }

  private static Duration rest(Duration pause) {
    try {
      TimeUnit.MILLISECONDS.sleep(pause.toMillis());
    } catch (InterruptedException e) {
      // It is closed, or else a client left the interrupt behind.
    }
    Duration next = pause.multipliedBy(2);
    return next.compareTo(LONGEST_PAUSE) < 0 ? next : LONGEST_PAUSE;
  }

  @Override
  public void close() {
    thread.shutdownNow();
    DeliveryWatch watching = watch;
    if (watching != null) {
      watching.close();
    }
    boolean interrupted = Thread.interrupted(); // the task is, when it is told to stop
    try {
      if (!thread.awaitTermination(CLOSE_WITHIN_MILLIS, TimeUnit.MILLISECONDS)) {
        log.warn("a call of {} to its store has not ended yet", name);
      }
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
