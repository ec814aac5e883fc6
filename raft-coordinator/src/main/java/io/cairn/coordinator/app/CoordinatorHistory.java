package io.cairn.coordinator.app;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.process.history.HistoryLine;
import io.cairn.process.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Writes this coordinator's event history, a file that describes the Raft log entries that the
 * coordinator has applied. The apply thread only queues each entry, and the writer's thread
 * describes it. A queued entry needs little memory of its own, because it shares most objects with
 * the replicated state.
 *
 * <p>Entries that are replayed after a restart are not written again.
 */
final class CoordinatorHistory implements AutoCloseable {
  private final HistoryWriter writer;
  private final HistoryPosition before;

  private CoordinatorHistory(HistoryWriter writer, HistoryPosition before) {
    this.writer = writer;
    this.before = before;
  }

  /** Creates or continues the history in the directory, and starts its thread. */
  static CoordinatorHistory open(Path directory, String node) throws IOException {
    Path file = directory.resolve("history.jsonl");
    HistoryPosition before = HistoryPosition.of(file);
    return new CoordinatorHistory(HistoryWriter.open(file, node), before);
  }

  /** Returns the index of the newest log entry that earlier runs have described, or 0. */
  long appliedBefore() {
    return before.index();
  }

  /** Subscribes to a replica. It must be called before the replica starts. */
  void watch(ReplicatedState replica) {
    AppliedListener batches = applied -> writer.describe(() -> newLines(applied));
    replica.subscribe(batches);
    replica.subscribe(
        new LeadershipListener() {
          @Override
          public void onLeaderReady(Term term) {
            writer.write("leader", Map.of("term", term.value()));
          }

          @Override
          public void onLeaderLost(Term term) {
            writer.write("leader-lost", Map.of("term", term.value()));
          }
        });
  }

  /** Adds an event that is not in the Raft log. Any thread may call this method. */
  void note(String kind, Map<String, Object> fields) {
    writer.write(kind, fields);
  }

  /** Waits up to two seconds for the queued events to be written, and closes the file. */
  @Override
  public void close() {
    writer.close();
  }

  /** Returns how many log entries and changes of leadership the history has left out. */
  long dropped() {
    return writer.dropped();
  }

  private List<HistoryLine> newLines(Applied applied) {
    if (applied.index() < before.index()) {
      return List.of();
    }
    List<HistoryLine> lines = AppliedEvents.of(applied);
    int from = applied.index() == before.index() ? before.lines() : 0;
    return lines.subList(Math.min(from, lines.size()), lines.size());
  }
}
