package io.cairn.chaos.check;

import io.cairn.process.history.HistoryEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks two invariants in the agents' histories, which are the files in which the agents record
 * their events. First, an agent process never sends a checkpoint ack again after the leader has
 * confirmed that ack. Second, a task takes at most one snapshot for each checkpoint within one
 * attempt. This class is not thread-safe.
 */
public final class AckChecker {
  private record TaskCheckpoint(long job, long attempt, long checkpoint, long task) {
    static TaskCheckpoint of(HistoryEvent event) {
      return new TaskCheckpoint(
          event.number("job"),
          event.number("attempt"),
          event.number("checkpoint"),
          event.number("task"));
    }
  }

  private final List<String> violations = new ArrayList<>();
  private long confirmations;

  /** Checks the events of one agent, which must be in the order in which the agent wrote them. */
  public void read(String agent, List<HistoryEvent> events) {
    Set<TaskCheckpoint> confirmed = new HashSet<>();
    Set<TaskCheckpoint> snapshots = new HashSet<>();
    for (HistoryEvent event : events) {
      if (event.seq() == 1) {
        confirmed.clear(); // The agent has restarted, and has forgotten the confirmations.
      }
      TaskCheckpoint key = TaskCheckpoint.of(event);
      switch (event.kind()) {
        case "ack-confirmed" -> {
          confirmations++;
          confirmed.add(key);
        }
        case "ack-sent" -> {
          if (confirmed.contains(key)) {
            violations.add(agent + ": a confirmed ack is sent again: " + key);
          }
        }
        case "snapshot" -> {
          if (!snapshots.add(key)) {
            violations.add(agent + ": a task took a second snapshot: " + key);
          }
        }
        default -> {}
      }
    }
  }

  /** Returns the verdict on all histories read so far. */
  public Verdict verdict() {
    return Verdict.of("no confirmed ack is asked for again", confirmations, violations);
  }
}
