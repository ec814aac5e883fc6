package io.cairn.benchmarks.coordinator;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sends linearizable reads to every coordinator at a fixed rate, as dashboards and scripts would.
 * Each request is sent on schedule, whether or not earlier ones have been answered. If no
 * connection is idle, a new one is opened. No request is sent before the first call of {@link #go}.
 */
final class ReadLoad implements AutoCloseable {
  static final int PER_SECOND_AND_REPLICA = 200;

  /** The argument of {@link #go} that selects the full rate. */
  static final int FULL = 10;

  private static final Duration BOUND = Duration.ofSeconds(5);

  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService askers = Executors.newCachedThreadPool();
  private final List<Replica> replicas = new ArrayList<>();
  private final LongAdder answered = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final ConcurrentLinkedQueue<Double> millis = new ConcurrentLinkedQueue<>();
  private final int paths;
  private volatile int tenths;
  private long ticks; // Only the scheduler's thread uses this field.
  private long sent; // Only the scheduler's thread uses this field.

  /**
   * The address of one coordinator, the requests that are sent to it in rotation, and the idle
   * connections to it.
   */
  private record Replica(
      HostPort address, List<byte[]> requests, ConcurrentLinkedDeque<HttpReader> idle) {}

  ReadLoad(Coordinators cluster, List<String> paths) {
    this.paths = paths.size();
    for (int i = 0; i < Coordinators.REPLICAS; i++) {
      HostPort address = cluster.admin(i);
      List<byte[]> requests =
          paths.stream().map(path -> HttpReader.request(address, "/api/v1/" + path)).toList();
      replicas.add(new Replica(address, requests, new ConcurrentLinkedDeque<>()));
    }
    long nanos = TimeUnit.SECONDS.toNanos(1) / PER_SECOND_AND_REPLICA / replicas.size();
    var unused = clock.scheduleAtFixedRate(this::next, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  /** Sets the rate in tenths of the full rate. A rate of 0 stops the reads. */
  void go(int rate) {
    tenths = rate;
  }

  /**
   * Sends the next request. The replicas take turns, so their requests do not arrive at the same
   * instant.
   */
  private void next() {
    if (ticks++ % FULL >= tenths) {
      return;
    }
    Replica replica = replicas.get((int) (sent % replicas.size()));
    int path = (int) (sent++ / replicas.size() % paths);
    askers.execute(() -> ask(replica, path));
  }

  private void ask(Replica replica, int path) {
    long begun = System.nanoTime();
    HttpReader kept = replica.idle().pollLast();
    HttpReader reader = kept == null ? new HttpReader(replica.address(), BOUND) : kept;
    try {
      boolean well = reader.ask(replica.requests().get(path));
      (well ? answered : failed).increment();
    } catch (IOException lost) {
      failed.increment();
    }
    millis.add((System.nanoTime() - begun) / 1e6);
    replica.idle().addLast(reader);
  }

  /** Returns the counts and latencies of the reads, for the details of a report. */
  Map<String, Object> summary() {
    return Map.of(
        "answered",
        answered.sum(),
        "failed",
        failed.sum(),
        "connections",
        replicas.stream().mapToInt(replica -> replica.idle().size()).sum(),
        "millis",
        new Numbers(List.copyOf(millis)).summary());
  }

  /** Waits for the outstanding answers and closes all connections. */
  @Override
  public void close() {
    clock.shutdownNow();
    askers.shutdown();
    try {
      if (!askers.awaitTermination(2 * BOUND.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException("a read is still pending after its timeout");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    for (Replica replica : replicas) {
      replica.idle().forEach(ReadLoad::close);
    }
  }

  private static void close(HttpReader reader) {
    try {
      reader.close();
    } catch (IOException closed) {
      // The connection is no longer needed, so the error does not matter.
    }
  }
}
