package io.cairn.benchmarks.sqlcluster;

import io.cairn.localcluster.Await;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Notes when Flink's file sink commits a file in a directory. The times are of {@link
 * System#nanoTime}.
 */
final class Commits implements AutoCloseable {
  private final WatchService service;
  private final NavigableSet<Long> times = new ConcurrentSkipListSet<>();

  /** The time between two commits. */
  record Gap(long fromNanos, long toNanos) {
    long nanos() {
      return toNanos - fromNanos;
    }
  }

  Commits(Path directory) throws IOException {
    service = directory.getFileSystem().newWatchService();
    directory.register(service, StandardWatchEventKinds.ENTRY_CREATE);
    Thread thread = new Thread(this::watch, "commits");
    thread.setDaemon(true);
    thread.start();
  }

  private void watch() {
    try {
      while (true) {
        WatchKey key = service.take();
        if (key.pollEvents().stream()
            .anyMatch(event -> String.valueOf(event.context()).startsWith("part-"))) {
          times.add(System.nanoTime());
        }
        key.reset();
      }
    } catch (ClosedWatchServiceException | InterruptedException ended) {
      // The measurement is over.
    }
  }

  /** Waits for a commit, and returns its time. */
  long awaitNext() {
    long now = System.nanoTime();
    Await.until(SqlEngine.BOUND, () -> times.higher(now) != null, () -> "the job commits nothing");
    return times.last();
  }

  /** Returns the longest gap after the commit at a given time. */
  Gap longestGapSince(long nanos) {
    Gap longest = new Gap(nanos, nanos);
    long before = nanos;
    for (long time : times.tailSet(nanos)) {
      longest = time - before > longest.nanos() ? new Gap(before, time) : longest;
      before = time;
    }
    return longest;
  }

  @Override
  public void close() throws IOException {
    service.close();
  }
}
