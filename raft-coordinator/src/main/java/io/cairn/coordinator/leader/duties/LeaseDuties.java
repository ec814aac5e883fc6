package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.setting.SalvageWait;
import java.util.ArrayList;
import java.util.List;

/**
 * Declares agents lost when their leases have expired, which means that they have been silent for
 * too long. An agent whose process is known to be dead is declared lost at once.
 *
 * <p>If fewer than half of the agents that may be alive are in contact, the leader suspects its own
 * network. It then transfers the leadership before it declares any agent lost. A new leader that
 * has not heard from any agent also waits before it declares agents lost, for at most {@code
 * LeaderSettings.longestLeaseMillis}.
 */
public final class LeaseDuties {
  /** Among so few agents, the silence of one says nothing about the leader's network. */
  private static final int FEW_AGENTS = 2;

  /** A new leader gives so few agents at least this long to find it, before it hands over. */
  private static final long FIRST_CONTACT_MILLIS = 10_000;

  private LeaseDuties() {}

  public static void plan(Plan.Builder plan) {
    LeaderView view = plan.view();
    List<AgentState> silent = new ArrayList<>();
    List<AgentState> dead = new ArrayList<>();
    int registered = 0;
    for (AgentState agent : view.state().agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED) {
        registered++;
        if (view.isHeard(agent)) {
          plan.wakeIn(view.leaseMillis() - view.seen(agent).silentMillis());
          if (view.dead().contains(agent.id())) {
            dead.add(agent);
          }
        } else {
          silent.add(agent);
        }
      }
    }
    // A firewall on this machine could make all agents look dead, so the leases must then decide.
    if (!isMinority(registered - silent.size() - dead.size(), registered)) {
      dead.forEach(agent -> declareLost(plan, agent, view.leaseMillis()));
    }
    int heard = registered - silent.size() - dead.size();
    int unheard = (int) silent.stream().filter(one -> !view.dead().contains(one.id())).count();
    boolean reachesNobody =
        heard == 0
            && unheard > 0
            && (view.graceMillis() == 0 || view.nowMillis() >= FIRST_CONTACT_MILLIS);
    if ((reachesNobody || isMinority(heard, heard + unheard)) && view.mayHandOver()) {
      plan.offer(new Action.HandOver(ActionKey.of(ActionKey.Kind.HAND_OVER)));
      return;
    }
    if (!silent.isEmpty() && view.graceMillis() > 0) {
      plan.wakeIn(view.graceMillis());
      return;
    }
    silent.forEach(agent -> declareLost(plan, agent, 0));
  }

  private static boolean isMinority(int inContact, int registered) {
    return registered > FEW_AGENTS && 2 * inContact < registered;
  }

  /**
   * Proposes the loss of an agent.
   *
   * @param earlyMillis how much sooner than by its lease the agent is declared lost. A job that can
   *     salvage a checkpoint waits that much longer, so that the agent has as long to come back
   */
  private static void declareLost(Plan.Builder plan, AgentState agent, long earlyMillis) {
    SalvageWait wait =
        new SalvageWait(SalvageWait.MAX_MILLIS + earlyMillis, SalvageWait.MIN_MILLIS + earlyMillis);
    plan.offer(
        new Action.Propose(
            ActionKey.of(ActionKey.Kind.DECLARE_LOST, agent.id()),
            new AgentEvent.AgentLost(agent.id(), agent.incarnation(), wait, false)));
  }
}
