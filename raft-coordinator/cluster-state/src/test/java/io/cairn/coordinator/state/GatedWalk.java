package io.cairn.coordinator.state;

import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.List;

/**
 * A random walk of a cluster that begins at a given format level. Unlike in {@link Walk}, the
 * caller decides which of the proposed events are applied. One thread.
 */
public final class GatedWalk {
  private final RandomEvents source;
  private final int level;
  private ClusterState state = ClusterState.empty();

  public GatedWalk(long seed, int level) {
    this.source = new RandomEvents(seed, level);
    this.level = level;
    apply(new MemberEvent.Bootstrap("cluster-1"));
    apply(new MemberEvent.FormatRaised(level));
  }

  /** A random event for the present state. It never raises the level. */
  public Event propose() {
    Event event = source.next(state);
    return event instanceof MemberEvent.FormatRaised ? new MemberEvent.FormatRaised(level) : event;
  }

  public void apply(Event event) {
    Batch batch = new Batch(source.elapsed(), state.wallMillis() + 2, List.of(event));
    state = StateMachine.apply(state, batch).next();
  }

  public ClusterState state() {
    return state;
  }
}
