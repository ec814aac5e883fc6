package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * A list of events that one caller wants applied together, with the future for their outcomes.
 *
 * @param opening whether this is the first proposal of its term, which this package creates itself
 * @param roughBytes a generous estimate of the events' size in the log
 */
record Proposal(
    List<Event> events, boolean opening, long roughBytes, CompletableFuture<List<Outcome>> answer) {
  private static final int EVENT_BYTES = 1_024;
  private static final int ACK_BYTES = 128;

  static Proposal of(List<Event> events) {
    return made(events, false);
  }

  static Proposal opening(List<Event> events) {
    return made(events, true);
  }

  /**
   * Returns a proposal without some events. Its result completes this proposal, in which those
   * events count as rejected.
   *
   * @param reasons the reason for each event that is left out, by its position
   */
  Proposal without(SortedMap<Integer, String> reasons) {
    List<Event> kept = new ArrayList<>();
    for (int position = 0; position < events.size(); position++) {
      if (!reasons.containsKey(position)) {
        kept.add(events.get(position));
      }
    }
    Proposal rest = of(kept);
    var unused =
        rest.answer.whenComplete(
            (outcomes, failure) -> {
              if (failure != null) {
                answer.completeExceptionally(failure);
                return;
              }
              List<Outcome> all = new ArrayList<>(outcomes);
              reasons.forEach(
                  (position, why) ->
                      all.add(position, new Outcome.Rejected(Outcome.Code.CONFLICT, why)));
              answer.complete(List.copyOf(all));
            });
    return rest;
  }

  private static Proposal made(List<Event> events, boolean opening) {
    List<Event> copy = List.copyOf(events);
    return new Proposal(copy, opening, roughBytes(copy), new CompletableFuture<>());
  }

  // Comparing lists by identity is safe here. At worst, two equal lists are both counted, and the
  // estimate is too high.
  @SuppressWarnings("ReferenceEquality")
  private static long roughBytes(List<Event> events) {
    long bytes = 0;
    List<SegmentPath> counted = List.of();
    for (Event event : events) {
      if (!(event instanceof CheckpointEvent.Acked acked)) {
        bytes += EVENT_BYTES;
        continue;
      }
      for (Ack ack : acked.acks()) {
        List<SegmentPath> segments = ack.handle().segments();
        bytes += ACK_BYTES + ack.handle().inline().size();
        bytes += segments == counted ? 0 : (long) segments.size() * SegmentPath.MAX_LENGTH;
        counted = segments;
      }
    }
    return bytes;
  }
}
