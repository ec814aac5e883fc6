package io.cairn.storage.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Processes the files of a snapshot on a few threads, which exist only during a call to {@link
 * #forEach}. This class is thread-safe.
 */
final class ParallelFiles {

  /**
   * The maximum number of threads, from two to four depending on the machine. Two threads allow one
   * file to be read while another is written. More than four would not help, because the process
   * also restores several tasks at the same time.
   */
  static final int MAX_THREADS =
      Math.max(2, Math.min(4, Runtime.getRuntime().availableProcessors()));

  /**
   * The minimum amount of data per thread. A small snapshot is processed on the caller's thread.
   */
  private static final long BYTES_PER_THREAD = 4L << 20;

  private ParallelFiles() {}

  /** Processes files on one thread. A worker may own resources such as a buffer. */
  @FunctionalInterface
  interface Worker {
    void take(SnapshotIndex.StoredFile file) throws IOException;
  }

  /** Creates the worker of each thread. */
  @FunctionalInterface
  interface Workers {
    Worker open();
  }

  /**
   * Passes each file to one of the workers, and waits until all have finished.
   *
   * @throws IOException if a worker fails. The remaining files may then be skipped.
   */
  static void forEach(List<SnapshotIndex.StoredFile> files, Workers workers) throws IOException {
    long bytes = files.stream().mapToLong(file -> file.file().length()).sum();
    int threads = (int) Math.min(Math.min(MAX_THREADS, files.size()), bytes / BYTES_PER_THREAD);
    // Start with the longest files, so that the threads finish at about the same time.
    List<SnapshotIndex.StoredFile> longestFirst = new ArrayList<>(files);
    longestFirst.sort(Comparator.comparingLong(file -> -file.file().length()));
    Queue<SnapshotIndex.StoredFile> left = new ConcurrentLinkedQueue<>(longestFirst);
    AtomicBoolean failed = new AtomicBoolean();
    if (threads <= 1) {
      work(left, workers, failed);
      return;
    }
    ExecutorService pool = Executors.newFixedThreadPool(threads, ParallelFiles::thread);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        running.add(
            pool.submit(
                () -> {
                  work(left, workers, failed);
                  return null;
                }));
      }
      await(running);
    } finally {
      pool.shutdownNow();
    }
  }

  private static void work(
      Queue<SnapshotIndex.StoredFile> left, Workers workers, AtomicBoolean failed)
      throws IOException {
    Worker worker = workers.open();
    try {
      for (var file = left.poll(); file != null && !failed.get(); file = left.poll()) {
        worker.take(file);
      }
    } catch (IOException | RuntimeException e) {
      failed.set(true);
      throw e;
    }
  }

  private static void await(List<Future<?>> running) throws IOException {
    IOException first = null;
    for (Future<?> one : running) {
      try {
        one.get();
      } catch (ExecutionException e) {
        IOException failure =
            e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        first = first == null ? failure : first;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }
    if (first != null) {
      throw first;
    }
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "snapshot-files");
    thread.setDaemon(true);
    return thread;
  }
}
