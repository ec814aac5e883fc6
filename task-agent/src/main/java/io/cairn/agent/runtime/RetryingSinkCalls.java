package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.Thrown;
import io.cairn.agent.task.SinkCalls;
import io.cairn.api.DeliveryProgress;
import io.cairn.process.threads.Daemons;
import io.cairn.storage.blob.BlobRefusedException;
import io.cairn.storage.blob.StoreTrouble;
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
 * Runs the calls that a sink makes to its store, which is the external system that the sink writes
 * to. The calls run in order, on a separate thread. A call that fails with an I/O error is retried
 * with exponential backoff, while the task keeps processing records. This class is thread-safe.
 */
final class RetryingSinkCalls implements SinkCalls {
  private static final Logger log = LoggerFactory.getLogger(RetryingSinkCalls.class);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  /**
   * The task fails after the store has refused a call this many times in a row. More retries would
   * not help, because only a person can fix a missing permission. A quota or a full directory is
   * waited for like an outage.
   */
  private static final int MOST_REFUSALS = 5;

  /**
   * How long {@link #close} waits for an interrupted call. A call that runs longer does no harm,
   * because the names under which it writes its output are never used again.
   */
  private static final long CLOSE_WITHIN_MILLIS = 3_000;

  private final String name;
  private final Consumer<Throwable> failed;
  private final ThreadPoolExecutor thread;

  /** The task's logging context, which is copied to the thread that makes the calls. */
  private final @Nullable Map<String, String> logged = MDC.getCopyOfContextMap();

  /** The time at which each pending call was added, oldest first. */
  private final Queue<Long> pending = new ConcurrentLinkedQueue<>();

  private final LongSupplier nanoClock;
  private volatile @Nullable DeliveryWatch watch;
  private volatile String trouble = "";

  /**
   * Creates an empty queue of calls. Its thread exists only while there is work.
   *
   * @param name the task's name, for logs
   * @param failed receives an error that must fail the task; no more calls are made after that
   */
  RetryingSinkCalls(String name, Consumer<Throwable> failed) {
    this(name, failed, System::nanoTime);
  }

  /** Creates an empty queue of calls, with the clock that measures their age. */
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
    Runnable withContext =
        () -> {
          MDC.setContextMap(logged == null ? Map.of() : logged);
          work.run();
        };
    return Daemons.of(name + " output", withContext);
  }

  @Override
  public void add(Call call) {
    pending.add(nanoClock.getAsLong());
    try {
      thread.execute(() -> untilDone(call));
    } catch (RejectedExecutionException e) {
      log.debug("{} has ended, so a further call to its store is dropped", name);
    }
  }

  @Override
  public CompletableFuture<Void> done() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (pending.isEmpty()) {
      done.complete(null);
    } else {
      add(() -> done.complete(null));
    }
    return done;
  }

  /**
   * Returns the error of the call that is being retried, or an empty string if there is none. The
   * error has the marks of {@link io.cairn.process.text.PrivateText}.
   */
  String trouble() {
    return trouble;
  }

  @Override
  public void watch(Supplier<Optional<DeliveryProgress>> progress) {
    watch = new DeliveryWatch(name, progress, nanoClock);
  }

  /**
   * Returns how far the sink has got with writing its output, or null if the sink calls its store
   * on the task's thread.
   */
  TaskHealth.@Nullable Delivery delivery() {
    DeliveryWatch watching = watch;
    Long oldest = pending.peek();
    long age = oldest == null ? 0 : nanoClock.getAsLong() - oldest;
    return watching == null ? null : watching.look(age, trouble);
  }

  private void succeeded() {
    pending.remove();
    DeliveryWatch watching = watch;
    if (watching != null) {
      watching.progressed();
    }
  }

  private void untilDone(Call call) {
    Duration pause = FIRST_PAUSE;
    int refusals = 0;
    while (!thread.isShutdown()) {
      try {
        call.run();
        trouble = "";
        succeeded();
        return;
      } catch (NoSuchFileException e) {
        end(e);
      } catch (IOException e) {
        boolean denied =
            e instanceof BlobRefusedException
                && StoreTrouble.behind(e).filter(StoreTrouble::isLimit).isEmpty();
        refusals = denied ? refusals + 1 : 0;
        if (refusals >= MOST_REFUSALS) {
          end(e);
        } else if (!thread.isShutdown()) {
          if (trouble.isEmpty()) {
            log.warn("the output of {} waits for its store: {}", name, OneLine.of(e));
          }
          Thrown.ByJob copy = Thrown.copyOf(e);
          trouble = copy.safePhrases().mark(copy.line());
          pause = rest(pause);
        }
      } catch (Throwable e) { // the job's code may throw anything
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
      // There are two possible causes. This queue may have been closed, which the caller checks. Or
      // the store's client may have left the interrupt flag set.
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
    boolean interrupted = Thread.interrupted(); // a task that is being stopped is interrupted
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
