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
 * Polls a connector's task on a thread of its own, for it may wait for as long as it likes. What it
 * gives at once stays together: only behind that, by its contract, can it go on exactly.
 */
final class Polling {
  private static final Logger log = LoggerFactory.getLogger(Polling.class);

  /** While one batch is emitted the next is read. */
  private static final int BATCHES = 2;

  /** A task that gives nothing may come back at once. */
  private static final long NOTHING_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** A poll that takes longer than this is one that waits for input. */
  private static final long WAITING_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** So long a task may take to hear of its last checkpoint before it is stopped. */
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

  /** The task, from when its {@code start} has returned until somebody stops it. */
  private final AtomicReference<@Nullable SourceTask> started = new AtomicReference<>();

  /** When the poll began that is under way, and the last one that gave nothing. */
  private volatile OptionalLong pollingSince = OptionalLong.empty();

  private volatile OptionalLong emptyAt = OptionalLong.empty();
  private volatile @Nullable Throwable failure;

  /**
   * One record that the task gave.
   *
   * @param read as it was
   * @param ignored whether it only moves the offsets
   * @param transformed what the transforms made of it; null if they dropped it or failed
   * @param failure of a transform
   */
  record Item(
      SourceRecord read,
      boolean ignored,
      @Nullable SourceRecord transformed,
      @Nullable RuntimeException failure) {}

  /**
   * How a task begins.
   *
   * @param tasks makes the task, and another one if its start has failed for a moment
   * @param ignored the records that are not for the transforms
   */
  record Start(
      String called,
      Callable<SourceTask> tasks,
      SourceTaskContext context,
      SafeOffsets offsets,
      Predicate<SourceRecord> ignored,
      Failures failures) {}

  Polling(Start start, Transforms<SourceRecord> transforms) {
    this.start = start;
    this.transforms = transforms;
    this.confirmations = new Confirmations(start.called(), start.offsets(), start.failures());
    this.keyChanges = new KeyChanges(start.context().configs());
    this.outage = new Outage(start.called(), start.failures(), stopping);
    this.thread = thread(this::run, start.called());
    this.stopper = thread(this::stopTask, start.called() + "-stop");
  }

  /** A thread on which a connector finds the classes of the job. */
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
    } catch (Throwable e) { // whatever it is, the task's thread hears of it
      failure = e;
    } finally {
      stopTask();
    }
  }

  /** Returns null if it is to stop before a start has succeeded. */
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
        if (!(e instanceof RetriableException) && !Failures.passes(e)) {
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
      start.offsets().failedForAMoment();
      outage.failed(e);
      return;
    }
    pollingSince = OptionalLong.empty();
    if (read == null || read.isEmpty()) {
      outage.answered();
      emptyAt = OptionalLong.of(begun);
      if (System.nanoTime() - begun < NOTHING_NANOS) {
        boolean unused = stopping.await(NOTHING_NANOS, TimeUnit.NANOSECONDS);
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
        if (!Failures.passes(e)) {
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
   * The next records, if there are any now.
   *
   * @throws IOException if the task has failed, once all that it gave before is taken
   */
  @Nullable List<Item> next() throws IOException {
    if (confirmations.areTooMany()) {
      return null;
    }
    Throwable why = failure; // before the look: what came before it is there then
    List<Item> next = batches.poll();
    if (next == null && why != null) {
      throw start.failures().failure(start.called() + " has failed", why);
    }
    return next;
  }

  /**
   * A time, by {@code System.nanoTime()}, before which all input has been taken by {@link #next}.
   * Connect gives no better evidence than a poll that returns nothing or waits; only for PostgreSQL
   * is the server asked.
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
    // The queue is looked at last: what was given before the proof is in it by then.
    return outage.isOn() || !batches.isEmpty() ? OptionalLong.empty() : at;
  }

  Optional<String> trouble() {
    return outage.trouble();
  }

  Confirmations confirmations() {
    return confirmations;
  }

  /** Asks it to stop, and does not wait: that may take as long as the task likes. */
  void leave() {
    stopping.countDown();
    start.offsets().close();
    stopper.start(); // by its contract this ends a poll that waits
    batches.clear();
  }

  boolean isOver() {
    return !thread.isAlive() && !stopper.isAlive();
  }

  /** After {@link #leave}: waits for so long at most. */
  void end(Duration most) throws InterruptedException {
    long until = System.nanoTime() + most.toNanos();
    for (Thread one : List.of(stopper, thread)) {
      one.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime())));
    }
    if (!isOver()) {
      log.warn("{} does not stop; it is interrupted", start.called());
      thread.interrupt();
      stopper.interrupt();
    }
    transforms.close();
  }

  /** Stops the task once. One that is still in {@code start} is stopped by the polling thread. */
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
      log.warn("{} does not stop well", task.getClass().getSimpleName(), Failures.traceOf(e));
    }
  }
}
