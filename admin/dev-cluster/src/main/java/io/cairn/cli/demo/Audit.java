package io.cairn.cli.demo;

import io.cairn.process.history.HistoryEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Searches the events that the agents have logged, to find work that was repeated because a process
 * was killed. This class has no side effects.
 */
final class Audit {
  private Audit() {}

  /**
   * Counts the tasks that repeated work for this checkpoint. A task repeated work if it sent its
   * ack again, or took its snapshot again. A task is counted only if the leader had confirmed its
   * ack by the time {@code byMillis}.
   */
  static int acksRepeated(List<HistoryEvent> events, CheckpointFacts checkpoint, long byMillis) {
    Map<Integer, Long> kept = confirmedBy(checkpoint, byMillis);
    Map<Integer, Integer> snapshots = new TreeMap<>();
    Set<Integer> repeated = new HashSet<>();
    for (HistoryEvent event : events) {
      int task = (int) event.number("task");
      Long confirmedAt = kept.get(task);
      if (event.number("checkpoint") != checkpoint.id() || confirmedAt == null) {
        continue;
      }
      boolean sentAgain = event.kind().equals("ack-sent") && event.at() > confirmedAt;
      boolean takenAgain =
          event.kind().equals("snapshot") && snapshots.merge(task, 1, Integer::sum) > 1;
      if (sentAgain || takenAgain) {
        repeated.add(task);
      }
    }
    return repeated.size();
  }

  /**
   * Returns the tasks whose acks the leader had confirmed by the time {@code byMillis}. The map's
   * values are the times at which the agents received the confirmations.
   */
  static Map<Integer, Long> confirmedBy(CheckpointFacts checkpoint, long byMillis) {
    Map<Integer, Long> kept = new TreeMap<>(checkpoint.confirmed());
    kept.values().removeIf(at -> at > byMillis);
    return kept;
  }

  /** Counts the task starts between two times, which are given in milliseconds since 1970. */
  static int tasksStarted(List<HistoryEvent> events, long fromMillis, long toMillis) {
    return (int)
        events.stream()
            .filter(e -> e.kind().equals("task") && e.text("state").equals("started"))
            .filter(e -> e.at() > fromMillis && e.at() <= toMillis)
            .count();
  }

  /** Returns the sorted ids of the agents that have started tasks of this attempt. */
  static List<String> agentsOf(List<HistoryEvent> events, long attempt) {
    return events.stream()
        .filter(e -> e.kind().equals("task") && e.number("attempt") == attempt)
        .map(HistoryEvent::node)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns the id of the checkpoint from which the job's tasks were restored, or 0 if they started
   * without state.
   *
   * @param attempt the number of the job's run; it grows with each restart
   */
  static long restoredFrom(List<HistoryEvent> events, long attempt) {
    return events.stream()
        .filter(e -> e.kind().equals("task") && e.text("state").equals("restored"))
        .filter(e -> e.number("attempt") == attempt)
        .mapToLong(e -> e.number("checkpoint"))
        .max()
        .orElse(0);
  }
}
