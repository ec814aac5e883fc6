package io.cairn.coordinator.state.event;

import java.util.List;

/**
 * The content of one entry of the Raft log.
 *
 * @param elapsedMillis the monotonic time since the leader's previous batch, or since it became the
 *     leader if this is its first batch; 0 or more
 * @param wallMillis the leader's wall clock, which is used only for display
 * @param events the events in order; a batch without events only advances the time
 */
public record Batch(long elapsedMillis, long wallMillis, List<Event> events) {
  /**
   * The maximum number of events in a batch. Each ack of an {@link CheckpointEvent.AckRun} counts
   * as one event.
   */
  public static final int MAX_EVENTS = 2_048;

  /** Checks the ranges. */
  public Batch {
    events = List.copyOf(events);
    if (elapsedMillis < 0 || wallMillis < 0 || count(events) > MAX_EVENTS) {
      throw new IllegalArgumentException(
          "a batch must have no negative time and at most " + MAX_EVENTS + " events");
    }
  }

  /**
   * Counts the events in the list. Each ack of an {@link CheckpointEvent.AckRun} counts as one
   * event.
   */
  public static int count(List<Event> events) {
    int count = 0;
    for (Event event : events) {
      count += event instanceof CheckpointEvent.AckRun run ? Math.max(1, run.acks().size()) : 1;
    }
    return count;
  }

  /**
   * Returns the user whom the next event names for the one at this position, or an empty string.
   */
  public String requester(int position) {
    return position + 1 < events.size()
            && events.get(position + 1) instanceof TimelineEvent.RequestedBy by
        ? by.who()
        : "";
  }
}
