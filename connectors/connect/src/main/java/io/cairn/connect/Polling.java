package io.cairn.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls one task of a Kafka Connect source connector on a separate thread, because a poll may block
 * for any length of time. In this class, "the task" means the connector's task. The records of one
 * poll stay together as a batch, because Kafka Connect guarantees an exact restart only from the
 * end of a batch.
 */
final class Polling {
  private static final Logger log = LoggerFactory.getLogger(Polling.class);

  /** The capacity of the queue, which lets the next batch be read while one is emitted. */
  private static final int BATCHES = 2;

  /** The pause after an empty poll that returned at once, which prevents a busy loop. */
  private static final long EMPTY_POLL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** A poll that takes longer than this is assumed to be waiting for input. */
  private static final long WAITING_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Before the task is stopped, it gets this much time to commit the records of the last completed
   * checkpoint.
   */
  private static final Duration LAST_CONFIRMATIONS = Duration.ofSeconds(5);

  private final Start start;
  private final Transforms<SourceRecord> transforms;
  private final BlockingQueue<List<Item>> batches = new ArrayBlockingQueue<>(BATCHES);
  private final Confirmations confirmations;
  private final KeyChanges keyChanges;
  private final Outage outage;
  private final Thread thread;
  private final Thread stopper;
  private final CountDownLatch stopping = new CountDownLatch(1);

  /** The connector's task, from the time its {@code start} has returned until it is stopped. */
  private final AtomicReference<@Nullable SourceTask> started = new AtomicReference<>();

  /**
   * The start time of the current poll. {@code emptyAt} is the start time of the last empty poll.
   */
  private volatile OptionalLong pollingSince = OptionalLong.empty();

  private volatile OptionalLong emptyAt = OptionalLong.empty();
  private volatile @Nullable Throwable failure;

  /**
   * One record that the connector's task has returned.
   *
   * @param read the record before the transforms
   * @param ignored whether the record only advances the offsets
   * @param transformed the result of the transforms, or null if they dropped the record or failed
   * @param failure the exception of a transform, or null if none failed
   */
  record Item(
      SourceRecord read,
      boolean ignored,
      @Nullable SourceRecord transformed,
      @Nullable RuntimeException failure) {}

  /**
   * Everything that is needed to start a connector's task.
   *
   * @param displayName the name of the task in logs and error messages
   * @param tasks creates the task. It is called again after each transient failure to start the
   *     task.
   * @param ignored selects the records that must not reach the transforms
   */
  record Start(
      String displayName,
      Callable<SourceTask> tasks,
      SourceTaskContext context,
      SafeOffsets offsets,
      Predicate<SourceRecord> ignored,
      Failures failures) {}

  Polling(Start start, Transforms<SourceRecord> transforms) {
    this.start = start;
    this.transforms = transforms;
    this.confirmations = new Confirmations(start.displayName(), start.offsets(), start.failures());
    this.keyChanges = new KeyChanges(start.context().configs());
    this.outage = new Outage(start.displayName(), start.failures(), stopping);
    this.thread = thread(this::run, start.displayName());
    this.stopper = thread(this::stopTask, start.displayName() + "-stop");
  }

  /** Creates a daemon thread whose context class loader lets a connector find the job's classes. */
  static Thread thread(Runnable work, String name) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.setContextClassLoader(Polling.class.getClassLoader());
    return thread;
  }

  void begin() {
    thread.start();
  }

  private void run() {
    try {
      SourceTask task = startTask();
      while (task != null && !isStopping()) {
        pollOnce(task);
      }
    } catch (InterruptedException e) {
      failure = isStopping() ? null : e;
      // next() reports every kind of failure to the thread that runs the Cairn source.
    } catch (Throwable e) {
      failure = e;
    } finally {
      stopTask();
    }
  }

  /**
   * Starts the task, retrying after transient failures. Returns null if a stop is requested before
   * the task has started.
   */
  private @Nullable SourceTask startTask() throws Exception {
    while (!isStopping()) {
      SourceTask task = start.tasks().call();
      try {
        task.initialize(start.context());
        task.start(start.context().configs());
        confirmations.started(task);
        started.set(task);
        return task;
      } catch (RuntimeException e) {
        stopQuietly(task);
        if (!(e instanceof RetriableException) && !Failures.isTransient(e)) {
          throw e;
        }
        outage.failed(e);
      }
    }
    return null;
  }

  private void pollOnce(SourceTask task) throws InterruptedException {
    long begun = System.nanoTime();
    List<SourceRecord> read;
    pollingSince = OptionalLong.of(begun);
    try {
      read = task.poll();
    } catch (RetriableException | org.apache.kafka.common.errors.RetriableException e) {
      pollingSince = OptionalLong.empty();
      keyChanges.forget();
      start.offsets().failedTransiently();
      outage.failed(e);
      return;
    }
    pollingSince = OptionalLong.empty();
    if (read == null || read.isEmpty()) {
      outage.answered();
      emptyAt = OptionalLong.of(begun);
      if (System.nanoTime() - begun < EMPTY_POLL_PAUSE_NANOS) {
        boolean unused = stopping.await(EMPTY_POLL_PAUSE_NANOS, TimeUnit.NANOSECONDS);
      }
      return;
    }
    List<Item> batch = new ArrayList<>(read.size());
    for (SourceRecord record : keyChanges.whole(read)) {
      batch.add(transformed(record));
    }
    outage.end();
    start.offsets().gave(batch.size());
    batches.put(batch);
  }

  private Item transformed(SourceRecord record) throws InterruptedException {
    if (start.ignored().test(record)) {
      return new Item(record, true, null, null);
    }
    while (true) {
      try {
        return new Item(record, false, transforms.apply(record), null);
      } catch (RuntimeException e) {
        if (!Failures.isTransient(e)) {
          return new Item(record, false, null, e);
        }
        if (isStopping()) {
          throw e;
        }
        outage.failed(e);
      }
    }
  }

  private boolean isStopping() {
    return stopping.getCount() == 0;
  }

  /**
   * Returns the next batch, or null if none is available now.
   *
   * @throws IOException if the task has failed and all its earlier batches have been taken
   */
  @Nullable List<Item> next() throws IOException {
    if (confirmations.areTooMany()) {
      return null;
    }
    // The failure is read before the queue, so that no batch that preceded the failure is missed.
    Throwable why = failure;
    List<Item> next = batches.poll();
    if (next == null && why != null) {
      throw start.failures().failure(start.displayName() + " has failed", why);
    }
    return next;
  }

  /**
   * Returns the latest time at which the task is known to have had no more input, or nothing if no
   * such time is known. The time is a {@code System.nanoTime()} value. All input from before that
   * time has already been returned by {@link #next}.
   *
   * <p>Kafka Connect cannot say whether more input exists, so a poll that blocks or returns nothing
   * is taken as evidence. For PostgreSQL, the server itself is asked instead.
   */
  OptionalLong readToEndAt() {
    OptionalLong at = emptyAt;
    OptionalLong since = pollingSince;
    long waitedAt = System.nanoTime() - WAITING_NANOS;
    if (started.get() instanceof PostgresTask postgres) {
      at = emptyAt.isPresent() ? postgres.readToEndAt() : OptionalLong.empty();
    } else if (since.isPresent() && waitedAt - since.getAsLong() > 0) {
      at = OptionalLong.of(waitedAt);
    }
    // The queue is checked after the time was determined, so that no batch from before that time is
    // missed.
    return outage.isOn() || !batches.isEmpty() ? OptionalLong.empty() : at;
  }

  Optional<String> trouble() {
    return outage.trouble();
  }

  Confirmations confirmations() {
    return confirmations;
  }

  /** Asks the task to stop and returns at once, because stopping may take any length of time. */
  void requestStop() {
    stopping.countDown();
    start.offsets().close();
    stopper.start(); // By Kafka Connect's contract, stopping the task ends a poll that blocks.
    batches.clear();
  }

  boolean isOver() {
    return !thread.isAlive() && !stopper.isAlive();
  }

  /**
   * Waits for the task to stop after {@link #requestStop}. If the task has not stopped within the
   * given time, its threads are interrupted.
   */
  void awaitStop(Duration most) throws InterruptedException {
    long until = System.nanoTime() + most.toNanos();
    for (Thread one : List.of(stopper, thread)) {
      one.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime())));
    }
    if (!isOver()) {
      log.warn("{} has not stopped in time and is being interrupted", start.displayName());
      thread.interrupt();
      stopper.interrupt();
    }
    transforms.close();
  }

  /**
   * Stops the task at most once. A task that is still in {@code start} is stopped later by the
   * polling thread.
   */
  private void stopTask() {
    confirmations.finish(LAST_CONFIRMATIONS);
    SourceTask task = started.getAndSet(null);
    if (task != null) {
      stopQuietly(task);
    }
  }

  static void stopQuietly(SourceTask task) {
    try {
      task.stop();
    } catch (RuntimeException e) {
      log.warn("{} did not stop cleanly", task.getClass().getSimpleName(), Failures.traceOf(e));
    }
  }
}
