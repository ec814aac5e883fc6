package io.cairn.coordinator.inspection;

import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.Text;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The releases that agents have named in their heartbeats. An incarnation never changes its
 * release, so an entry stays true across elections. Only the sessions' thread may add entries, and
 * any thread may read them.
 */
public final class AgentReleases {
  private static final int MAX_BYTES = 64;

  private volatile Map<Placement, String> all = Map.of();

  /** Creates an instance that knows no agent. */
  public AgentReleases() {}

  /** Notes an agent's release, and forgets the incarnations that the state no longer has. */
  public void heard(Placement agent, String release, ClusterState state) {
    if (release.isEmpty() || all.containsKey(agent)) {
      return;
    }
    Map<Placement, String> next = new HashMap<>(all);
    next.keySet()
        .removeIf(
            known -> {
              AgentState now = state.agent(known.agent());
              return now == null || !now.incarnation().equals(known.incarnation());
            });
    next.put(agent, Text.cut(release, MAX_BYTES));
    all = Collections.unmodifiableMap(next);
  }

  /** Returns the releases by incarnation. The result is the same object until one is added. */
  public Map<Placement, String> all() {
    return all;
  }
}
