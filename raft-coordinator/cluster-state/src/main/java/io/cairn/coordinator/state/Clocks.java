package io.cairn.coordinator.state;

import io.cairn.coordinator.state.model.ClusterState;

/**
 * Advances the two clocks of the replicated state: the elapsed time, which measures timeouts, and
 * the wall clock, which is only displayed.
 */
public final class Clocks {
  private Clocks() {}

  /** Adds the elapsed time, without overflowing. The wall clock never runs backwards. */
  public static ClusterState advance(ClusterState state, long elapsedMillis, long wallMillis) {
    long elapsed = state.elapsedMillis() + elapsedMillis;
    return state
        .with()
        .elapsedMillis(elapsed < 0 ? Long.MAX_VALUE : elapsed)
        .wallMillis(Math.max(state.wallMillis(), wallMillis))
        .done();
  }
}
