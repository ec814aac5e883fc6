package io.cairn.coordinator.app;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.process.Daemons;
import io.cairn.process.Repeated;
import io.cairn.process.history.HistoryLine;
import io.cairn.process.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes this coordinator's event history, a file that describes the Raft log entries that the
 * coordinator has applied. The apply thread and the leadership listener only add to a queue, and
 * one dedicated thread writes the file. The history must never slow down the replica, so events are
 * dropped when the queue is full. A line in the history then says how many were dropped.
 *
 * <p>Entries that are replayed after a restart are not written again.
 */
final class CoordinatorHistory implements AutoCloseable {
  /**
   * The queue's capacity, in log entries. At a thousand entries a second, the queue fills in about
   * a minute. A queued entry needs little memory of its own, because it shares most objects with
   * the replicated state.
   */
  private static final int QUEUE = 1 << 16;

  private static final long STOP_MILLIS = 2_000;

  private final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(QUEUE);
  private final AtomicLong lost = new AtomicLong();
  private final HistoryWriter writer;
  private final HistoryPosition before;
  private final Thread thread;
  private volatile boolean closed;

  private CoordinatorHistory(HistoryWriter writer, HistoryPosition before, String node) {
    this.writer = writer;
    this.before = before;
    this.thread = Daemons.of(node + "-history", this::run);
  }

  /** Creates or continues the history in the directory, and starts its thread. */
  static CoordinatorHistory open(Path directory, String node) throws IOException {
    Path file = directory.resolve("history.jsonl");
    HistoryPosition before = HistoryPosition.of(file);
    CoordinatorHistory history =
        new CoordinatorHistory(HistoryWriter.open(file, node), before, node);
    history.thread.start();
    return history;
  }

  /** Returns the index of the newest log entry that earlier runs have described, or 0. */
  long appliedBefore() {
    return before.index();
  }

  /** Subscribes to a replica. It must be called before the replica starts. */
  void watch(ReplicatedState replica) {
    AppliedListener batches = applied -> enqueue(() -> write(applied));
    replica.subscribe(batches);
    replica.subscribe(
        new LeadershipListener() {
          @Override
          public void onLeaderReady(Term term) {
            enqueue(() -> writer.write("leader", Map.of("term", term.value())));
          }

          @Override
          public void onLeaderLost(Term term) {
            enqueue(() -> writer.write("leader-lost", Map.of("term", term.value())));
          }
        });
  }

  /** Waits up to two seconds for the queued events to be written, and closes the file. */
  /** Adds an event that is not in the Raft log. Any thread may call this method. */
  void note(String kind, Map<String, Object> fields) {
    enqueue(() -> writer.write(kind, fields));
  }

  @Override
  public void close() throws IOException {
    closed = true;
    boolean unused = queue.offer(() -> {}); // wakes the thread
    try {
      thread.join(STOP_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    writer.close();
  }

  private void enqueue(Runnable write) {
    if (!queue.offer(write)) {
      lost.incrementAndGet();
    }
  }

  private void run() {
    try {
      while (!closed || !queue.isEmpty()) {
        new Repeated("write the history", queue.take()).run();
        long missing = lost.getAndSet(0);
        if (missing > 0) {
          writer.write("history-lost", Map.of("batches", missing));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(Applied applied) {
    if (applied.index() < before.index()) {
      return;
    }
    List<HistoryLine> lines = AppliedEvents.of(applied);
    int from = applied.index() == before.index() ? before.lines() : 0;
    writer.writeAll(lines.subList(Math.min(from, lines.size()), lines.size()));
  }
}
