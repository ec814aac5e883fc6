package io.cairn.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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

  /** After a failure that passes: twice as long each time. */
  private static final long FIRST_PAUSE_MILLIS = 10;

  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  /** Then somebody is to hear of it, by a failure of the task. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final String called;
  private final SourceTask task;
  private final Transforms<SourceRecord> transforms;
  private final BlockingQueue<Batch> batches = new ArrayBlockingQueue<>(BATCHES);
  private final SafeOffsets offsets;
  private final Confirmations confirmations;
  private final Thread thread;
  private final Thread stopper;
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final CountDownLatch stopping = new CountDownLatch(1);
  private volatile @Nullable Throwable failure;

  /**
   * What the task gave at once.
   *
   * @param read as it was
   * @param changed by the transforms; shorter, if they leave some out
   */
  record Batch(List<SourceRecord> read, List<SourceRecord> changed) {}

  /** How a task begins. */
  record Start(String called, SourceTaskContext context, SafeOffsets offsets) {}

  Polling(Start start, SourceTask task, Transforms<SourceRecord> transforms) {
    this.called = start.called();
    this.task = task;
    this.transforms = transforms;
    this.offsets = start.offsets();
    this.confirmations = new Confirmations(called, task, offsets);
    this.thread = thread(() -> run(start), called);
    this.stopper = thread(this::stopTask, called + "-stop");
  }

  private static Thread thread(Runnable work, String name) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.setContextClassLoader(Polling.class.getClassLoader());
    return thread;
  }

  void begin() {
    thread.start();
  }

  private void run(Start start) {
    try {
      task.initialize(start.context());
      task.start(start.context().configs());
      pollOn();
    } catch (InterruptedException e) {
      log.debug("{} was interrupted", called);
    } catch (Throwable e) { // whatever it is, the task's thread hears of it
      failure = e;
    } finally {
      if (!isStopping()) {
        stopTask();
      }
    }
  }

  private void pollOn() throws InterruptedException {
    long since = 0;
    long pauseMillis = FIRST_PAUSE_MILLIS;
    while (!isStopping()) {
      long begun = System.nanoTime();
      List<SourceRecord> read;
      try {
        read = task.poll();
      } catch (RetriableException e) {
        offsets.failedForAMoment();
        since = pauseMillis == FIRST_PAUSE_MILLIS ? begun : since;
        if (begun - since > PATIENCE_NANOS) {
          throw e;
        }
        if (pauseMillis == LONGEST_PAUSE_MILLIS) {
          log.warn("{} cannot read now; trying again: {}", called, e.getMessage());
        }
        boolean unused = stopping.await(pauseMillis, TimeUnit.MILLISECONDS);
        pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, pauseMillis * 2);
        continue;
      }
      pauseMillis = FIRST_PAUSE_MILLIS;
      if (read != null && !read.isEmpty()) {
        offsets.gave(read.size());
        batches.put(changed(read));
      } else if (System.nanoTime() - begun < NOTHING_NANOS) {
        boolean unused = stopping.await(NOTHING_NANOS, TimeUnit.NANOSECONDS);
      }
    }
  }

  private boolean isStopping() {
    return stopping.getCount() == 0;
  }

  private Batch changed(List<SourceRecord> read) {
    List<SourceRecord> changed = new ArrayList<>(read.size());
    for (SourceRecord record : read) {
      SourceRecord now = transforms.apply(record);
      if (now != null) {
        changed.add(now);
      }
    }
    return new Batch(read, changed);
  }

  /**
   * The next records, if there are any now.
   *
   * @throws IOException if the task has failed, once all that it gave before is taken
   */
  @Nullable Batch next() throws IOException {
    if (confirmations.areTooMany()) {
      return null;
    }
    Throwable why = failure; // before the look: what came before it is there then
    Batch next = batches.poll();
    if (next == null && why != null) {
      throw new IOException(called + " has failed: " + why, why);
    }
    return next;
  }

  Confirmations confirmations() {
    return confirmations;
  }

  /** Asks it to stop, and does not wait: that may take as long as the task likes. */
  void leave() {
    stopping.countDown();
    offsets.close();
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
      log.warn("{} does not stop; it is interrupted", called);
      thread.interrupt();
      stopper.interrupt();
    }
    confirmations.close();
    transforms.close();
  }

  private void stopTask() {
    if (!stopped.compareAndSet(false, true)) {
      return;
    }
    try {
      task.stop();
    } catch (RuntimeException e) {
      log.warn("{} does not stop well: {}", called, e.toString());
    }
  }
}
