package io.cairn.chaos.check;

import io.cairn.process.history.HistoryEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks two invariants in the agents' histories. First, a process never sends an ack again after
 * the leader has confirmed it. Second, each task of an attempt takes at most one snapshot for each
 * checkpoint. This class is not thread-safe.
 */
public final class AcksOnce {
  private record Part(long job, long attempt, long checkpoint, long task) {
    static Part of(HistoryEvent event) {
      return new Part(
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
    Set<Part> confirmed = new HashSet<>();
    Set<Part> snapshots = new HashSet<>();
    for (HistoryEvent event : events) {
      if (event.seq() == 1) {
        confirmed.clear(); // The agent has restarted, and has forgotten the confirmations.
      }
      Part part = Part.of(event);
      switch (event.kind()) {
        case "ack-confirmed" -> {
          confirmations++;
          confirmed.add(part);
        }
        case "ack-sent" -> {
          if (confirmed.contains(part)) {
            violations.add(agent + ": a confirmed ack is sent again: " + part);
          }
        }
        case "snapshot" -> {
          if (!snapshots.add(part)) {
            violations.add(agent + ": a second snapshot: " + part);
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
