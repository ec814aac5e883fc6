package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AgentStatus;
import io.cairn.coordinator.checkpoint.state.SalvageWait;
import java.util.ArrayList;
import java.util.List;

/**
 * Declares agents lost when their leases have expired, which means that they have been silent for
 * too long.
 *
 * <p>If fewer than half of the agents are in contact, the leader suspects its own network. It then
 * transfers the leadership before it declares any agent lost. A new leader that has not heard from
 * any agent also waits before it declares agents lost, for at most {@link
 * LeaderSettings#longestLeaseMillis}.
 */
final class LeaseDuties {
  /**
   * If the cluster has this many agents or fewer, the leader never suspects its own network when
   * agents fall silent.
   */
  private static final int FEW_AGENTS = 2;

  private LeaseDuties() {}

  static void plan(Plan.Builder plan) {
    LeaderView view = plan.view();
    List<AgentState> silent = new ArrayList<>();
    int registered = 0;
    for (AgentState agent : view.state().agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED) {
        registered++;
        if (view.isHeard(agent)) {
          plan.wakeIn(view.leaseMillis() - view.seen(agent).silentMillis());
        } else {
          silent.add(agent);
        }
      }
    }
    boolean minority = registered > FEW_AGENTS && 2 * (registered - silent.size()) < registered;
    if (minority && view.mayHandOver()) {
      plan.offer(new Action.HandOver(ActionKey.of(ActionKey.Kind.HAND_OVER)));
      return;
    }
    if (!silent.isEmpty() && view.graceMillis() > 0) {
      plan.wakeIn(view.graceMillis());
      return;
    }
    for (AgentState agent : silent) {
      plan.offer(
          new Action.Propose(
              ActionKey.of(ActionKey.Kind.DECLARE_LOST, agent.id()),
              new Event.AgentLost(agent.id(), agent.incarnation(), SalvageWait.OFFERED, false)));
    }
  }
}
