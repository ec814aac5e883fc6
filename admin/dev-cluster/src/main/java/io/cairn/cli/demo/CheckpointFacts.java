package io.cairn.cli.demo;

import io.cairn.process.history.HistoryEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects facts about one checkpoint from the events that the coordinators and agents log. Only
 * the demo's thread may use an instance.
 */
final class CheckpointFacts {
  /**
   * The order of a checkpoint's states. A coordinator may report an earlier state late or a second
   * time. This order is used to recognize and ignore such reports.
   */
  private static final List<String> ORDER =
      List.of(
          "REQUESTING", "EXECUTING", "COMMITTING", "COMPLETED", "ABORTED", "SUBSUMED", "DISCARDED");

  private final long id;
  private final Set<Integer> applied = new HashSet<>();
  private final Map<Integer, Long> confirmed = new TreeMap<>();
  private String state = "";
  private String reason = "";
  private boolean completed;
  private boolean aborted;
  private long tasks;
  private long requestedAt;
  private long decidedAt;
  private long decidedTerm;
  private long uploadedBytes;

  CheckpointFacts(long id) {
    this.id = id;
  }

  /** Applies an event about this checkpoint. */
  void take(HistoryEvent event) {
    int task = (int) event.number("task");
    switch (event.kind()) {
      case "checkpoint" -> transition(event);
      case "acks" -> event.numbers("tasks").forEach(applied::add);
      case "ack-confirmed" -> confirmed.putIfAbsent(task, event.at());
      case "upload" -> uploadedBytes += event.number("bytes");
      default -> {
        // Other events do not affect the checkpoint as a whole.
      }
    }
  }

  private void transition(HistoryEvent event) {
    tasks = Math.max(tasks, event.number("tasks"));
    requestedAt = requestedAt == 0 ? event.at() : Math.min(requestedAt, event.at());
    String next = event.text("state");
    if (ORDER.indexOf(next) <= ORDER.indexOf(state)) {
      return;
    }
    state = next;
    boolean decides = next.equals("COMPLETED") || next.equals("ABORTED");
    if (decides && decidedAt == 0) {
      completed = next.equals("COMPLETED");
      aborted = !completed;
      reason = event.text("reason");
      decidedAt = event.at();
      decidedTerm = event.number("term");
    }
  }

  long id() {
    return id;
  }

  String state() {
    return state;
  }

  String reason() {
    return reason;
  }

  boolean completed() {
    return completed;
  }

  boolean aborted() {
    return aborted;
  }

  boolean decided() {
    return completed || aborted;
  }

  long tasks() {
    return tasks;
  }

  /**
   * Returns the number of tasks whose acks have been committed to the Raft log and applied by a
   * coordinator.
   */
  int acks() {
    return applied.size();
  }

  /**
   * Returns the tasks whose acks the leader has confirmed. The map's values are the times at which
   * the agents received the confirmations, in milliseconds since 1970.
   */
  Map<Integer, Long> confirmed() {
    return confirmed;
  }

  /**
   * Returns when the checkpoint first became COMPLETED or ABORTED on any coordinator, or 0 if that
   * has not happened yet.
   */
  long decidedAt() {
    return decidedAt;
  }

  /** Returns the Raft term of the log entry that completed or aborted the checkpoint. */
  long decidedTerm() {
    return decidedTerm;
  }

  long uploadedBytes() {
    return uploadedBytes;
  }

  /**
   * Returns the time from the request until the checkpoint ended, or until {@code now} if it is
   * still in progress.
   */
  long millis(long now) {
    return Math.max(0, (decidedAt > 0 ? decidedAt : now) - requestedAt);
  }
}
