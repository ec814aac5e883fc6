package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps in the log which jobs write without fencing on each agent. If the leader and an agent are
 * cut off together, the next leader then knows which jobs must wait for that agent's pause.
 */
public final class UnfencedDuties {

  private UnfencedDuties() {}

  public static void plan(Plan.Builder plan) {
    LeaderView view = plan.view();
    if (!view.state().hasLevel(RuleLevel.UNFENCED_SINKS)) {
      return;
    }
    for (AgentState agent : view.state().agents().values()) {
      UnfencedJobs wanted =
          agent.status() == AgentStatus.REGISTERED ? ofPresent(view, agent) : ofLost(view, agent);
      if (!wanted.equals(agent.unfenced())) {
        plan.offer(
            new Action.Propose(
                ActionKey.of(ActionKey.Kind.LOG_UNFENCED, agent.id()),
                new AgentEvent.UnfencedSinksSeen(agent.id(), agent.incarnation(), wanted)));
      }
    }
  }

  /** A name stays until its job has ended, so that a restart needs no entry and leaves no gap. */
  private static UnfencedJobs ofPresent(LeaderView view, AgentState agent) {
    List<String> names = new ArrayList<>();
    long pauseAfterMillis = agent.unfenced().pauseAfterMillis();
    for (UnfencedAttempt tasks : view.seen(agent).unfenced()) {
      names.add(tasks.jobName());
      pauseAfterMillis = tasks.pauseAfterMillis();
    }
    for (String name : agent.unfenced().names()) {
      JobState job = view.state().jobNamed(name);
      if (!view.isPresent(agent) || (job != null && !job.status().isEnded())) {
        names.add(name);
      }
    }
    return names.isEmpty() ? UnfencedJobs.NONE : new UnfencedJobs(names, pauseAfterMillis);
  }

  /** Once the agent is dead or has paused its sinks, no later leader needs to wait for it. */
  private static UnfencedJobs ofLost(LeaderView view, AgentState agent) {
    List<String> names = agent.unfenced().names();
    return view.cutOff().stream().anyMatch(tasks -> names.contains(tasks.jobName()))
        ? agent.unfenced()
        : UnfencedJobs.NONE;
  }
}
