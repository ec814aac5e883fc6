package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobRefusedException;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * The threads that upload snapshots. Each group of snapshots that the {@link UploadQueue} hands out
 * gets a thread. That thread writes the group into <i>segments</i>, which are large files in the
 * blob store. A failed upload is retried until it succeeds, is cancelled or has been refused too
 * often.
 */
final class UploadWorkers {

  private static final ThreadMXBean CLOCK = ManagementFactory.getThreadMXBean();

  private static final Logger LOG = LoggerFactory.getLogger(UploadWorkers.class);

  /**
   * The number of consecutive {@link BlobRefusedException}s after which an upload fails instead of
   * being retried.
   */
  private static final int MAX_REFUSALS = 4;

  /** How long {@link #close} waits for threads that are stuck in a call to the blob store. */
  private static final long CLOSE_MILLIS = 5_000;

  private final UploadSettings settings;
  private final UploadQueue queue;
  private final BandwidthLimit limit;
  private final SegmentWriter writer;
  private final ExecutorService closers;
  private final AppendedSegments appended;
  private final SparseSegments sparse;
  private final Thread dispatcher = daemon(this::dispatch, "snapshot-dispatch");
  private final ExecutorService writers =
      Executors.newCachedThreadPool(work -> daemon(work, "snapshot-upload"));

  /** The processor time spent on all uploads so far. */
  private final AtomicLong nanos = new AtomicLong();

  UploadWorkers(BlobStore store, UploadSettings settings, UploadQueue queue) {
    this.settings = settings;
    this.queue = queue;
    this.limit = new BandwidthLimit(settings.bytesPerSecond(), System::nanoTime);
    this.closers = Executors.newCachedThreadPool(work -> daemon(work, "snapshot-close"));
    this.appended = new AppendedSegments(store, closers, System::nanoTime);
    this.sparse = new SparseSegments(settings.segmentBytes());
    var shared = new SegmentWriter.Shared(queue, limit, appended, sparse);
    this.writer = new SegmentWriter(store, settings, this::closeForWriter, shared);
  }

  AppendedSegments appended() {
    return appended;
  }

  /** Lets go of what is kept for a job's attempts up to the given one. */
  void endAttempts(String jobRoot, long last) {
    appended.endAttempts(jobRoot, last);
    sparse.endAttempts(jobRoot, last);
  }

  void setBytesPerSecond(long bytesPerSecond) {
    limit.setBytesPerSecond(bytesPerSecond);
  }

  synchronized void start() {
    if (dispatcher.getState() != Thread.State.NEW) {
      throw new IllegalStateException("started already");
    }
    dispatcher.start();
  }

  /** Waits for the threads to end. The queue must be closed first. */
  synchronized void close() {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS);
    try {
      dispatcher.join(CLOSE_MILLIS);
      boolean unusedWriters =
          writers.awaitTermination(
              dispatcher.getState() == Thread.State.NEW ? 0 : deadline - System.nanoTime(),
              TimeUnit.NANOSECONDS);
      appended.close();
      closers.shutdown();
      boolean unused = closers.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      appended.close();
      closers.shutdown();
    }
  }

  /** Closes a segment on another thread, with the same logging context as the calling thread. */
  private void closeForWriter(Runnable closing) {
    Map<String, String> context = MDC.getCopyOfContextMap();
    closers.execute(
        () -> {
          MDC.setContextMap(context == null ? Map.of() : context);
          closing.run();
        });
  }

  private static Thread daemon(Runnable work, String name) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  private void dispatch() {
    try {
      while (true) {
        SegmentGroup group = queue.take();
        if (group == null) {
          return;
        }
        writers.execute(() -> write(group));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      writers.shutdown();
    }
  }

  private void write(SegmentGroup group) {
    // Add the job and the checkpoint to every log line of this upload, including the lines that
    // Hadoop logs.
    MDC.put("job", group.key().job());
    MDC.put("checkpoint", Long.toString(group.key().checkpointId()));
    writeUntilDone(group);
    MDC.clear();
  }

  private void writeUntilDone(SegmentGroup group) {
    Duration backoff = settings.firstBackoff();
    int refusals = 0;
    try {
      while (!group.members().isEmpty()) {
        try {
          long before = CLOCK.getCurrentThreadCpuTime();
          SegmentWriter.MemberFailure failure = writer.write(group);
          nanos.addAndGet(CLOCK.getCurrentThreadCpuTime() - before);
          if (failure == null) {
            return;
          }
          group.remove(failure.member());
          failure.member().future().completeExceptionally(failure.cause());
        } catch (IOException e) {
          refusals = e instanceof BlobRefusedException ? refusals + 1 : 0;
          if (refusals >= MAX_REFUSALS) {
            group.fail(e);
            return;
          }
          LOG.warn(
              "upload of {} failed, next try in {} ms: {}",
              group.key(),
              backoff.toMillis(),
              e.toString());
          group.members().forEach(member -> member.request().progress().failed(e));
          group.pause(backoff.toNanos());
          backoff = min(backoff.multipliedBy(2), settings.maxBackoff());
        }
      }
    } catch (CancellationException e) {
      LOG.debug("{}", e.getMessage());
    } catch (RuntimeException | Error e) {
      LOG.error("upload of {} failed permanently", group.key(), e);
      group.fail(e);
    } finally {
      queue.done(group);
    }
  }

  long nanosFor(long wanted) {
    return (long) ((double) wanted * nanos.get() / Math.max(1, limit.taken()));
  }

  private static Duration min(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }
}
