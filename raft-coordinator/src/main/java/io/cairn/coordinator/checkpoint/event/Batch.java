package io.cairn.coordinator.checkpoint.event;

import java.util.List;

/**
 * What one log entry holds.
 *
 * @param elapsedMillis monotonic time since the leader's batch before (or its readiness), 0 or more
 * @param wallMillis wall clock, for display
 * @param events in order; may be empty (a tick)
 */
public record Batch(long elapsedMillis, long wallMillis, List<Event> events) {
  /** Most events of a batch, where each ack of a run counts as one. */
  public static final int MAX_EVENTS = 2_048;

  /** Checks the ranges. */
  public Batch {
    events = List.copyOf(events);
    if (elapsedMillis < 0 || wallMillis < 0 || count(events) > MAX_EVENTS) {
      throw new IllegalArgumentException(
          "a batch has no negative time and at most " + MAX_EVENTS + " events");
    }
  }

  /** How many events these count as. */
  public static int count(List<Event> events) {
    int count = 0;
    for (Event event : events) {
      count += event instanceof Event.AckRun run ? Math.max(1, run.acks().size()) : 1;
    }
    return count;
  }
}
