package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.graph.OperatorChains;
import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.AgentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plans the start of attempts. An attempt is one deployment of a job, and each restart begins a new
 * one. A waiting job gets a new attempt when four conditions hold: its restart delay is over, none
 * of its checkpoints is COMMITTING, no agent is in doubt, and there are enough slots.
 *
 * <p>An agent is in doubt if it is REGISTERED but this leader gets no messages from it. Waiting for
 * such an agent is worthwhile, because it may reconnect with its tasks' local state. The wait is
 * short, because otherwise the agent is declared lost when its lease expires.
 *
 * <p>A job has the status HELD if it cannot restart, for example because files of its checkpoint
 * are lost. Such a job is restarted when an agent that has a local copy of the state comes back.
 */
final class AttemptDuties {
  /**
   * How often to check whether an agent in doubt has connected. Polling is needed because a
   * connection is not an event in the log.
   */
  private static final long DOUBT_POLL_MILLIS = 50;

  private AttemptDuties() {}

  static void plan(Plan.Builder plan, JobState job) {
    boolean held = job.status() == JobStatus.HELD;
    boolean wanted = job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING;
    boolean kept = (held || wanted) && plan.view().isKept(job);
    if (!(wanted || (held && kept))
        || isCommitting(job)
        || !plan.isDue(RestartPause.dueElapsedMillis(job))) {
      return;
    }
    List<AgentState> present = new ArrayList<>();
    for (AgentState agent : plan.view().state().agents().values()) {
      if (agent.mayHostMore()) {
        if (!plan.view().isPresent(agent)) {
          plan.wakeIn(DOUBT_POLL_MILLIS);
          return;
        }
        present.add(agent);
      }
    }
    place(plan.view(), job, present, kept)
        .filter(placement -> !held || hasNewCopy(plan.view(), job, placement))
        .ifPresent(
            placement ->
                plan.offer(
                    new Action.Propose(
                        ActionKey.of(ActionKey.Kind.START, job.id()),
                        held
                            ? new Event.RestartJob(
                                "copy-" + job.id() + "-" + job.attemptNumber(), job.id(), "cairn")
                            : new Event.StartAttempt(
                                job.id(), job.attemptNumber(), job.newestCompleted(), placement))));
  }

  /**
   * Places the job's tasks. It avoids agents with a full disk and agents that cannot reach each
   * other, because the job would keep failing there. There are two exceptions. Such agents are used
   * if the other agents have too few slots. They are also used if any agent has a local copy of the
   * job's state.
   */
  private static Optional<List<Placement>> place(
      LeaderView view, JobState job, List<AgentState> present, boolean kept) {
    Map<AgentId, Integer> taken = view.takenExcept(job.id());
    OperatorChains chains = Slots.chains(view.state(), job.spec().graph());
    if (kept) {
      return TaskPlacement.place(
          job, chains, present, taken, task -> view.keeper(job, present, task));
    }
    List<AgentState> roomy =
        present.stream().filter(agent -> !view.seen(agent).reported().diskFull()).toList();
    return TaskPlacement.place(job, chains, linked(view, roomy), taken, task -> null)
        .or(() -> TaskPlacement.place(job, chains, linked(view, present), taken, task -> null))
        .or(() -> TaskPlacement.place(job, chains, present, taken, task -> null));
  }

  /**
   * Returns a subset of the agents in which all can reach each other. The subset is found by
   * repeatedly removing the agent with the most failed connections.
   */
  private static List<AgentState> linked(LeaderView view, List<AgentState> agents) {
    Map<AgentId, Set<AgentId>> cuts = new HashMap<>();
    for (AgentState from : agents) {
      Set<AgentId> unreachable = view.troubles().unreachable(from, view.state());
      if (!unreachable.isEmpty()) {
        cuts.put(from.id(), unreachable);
      }
    }
    List<AgentState> left = new ArrayList<>(agents);
    AgentState worst = cuts.isEmpty() ? null : worst(left, cuts);
    while (worst != null) {
      left.remove(worst);
      worst = worst(left, cuts);
    }
    return left;
  }

  private static @Nullable AgentState worst(
      List<AgentState> agents, Map<AgentId, Set<AgentId>> cuts) {
    AgentState worst = null;
    long most = 1;
    for (AgentState agent : agents) {
      AgentId id = agent.id();
      long count =
          agents.stream()
              .map(AgentState::id)
              .filter(
                  other ->
                      cuts.getOrDefault(id, Set.of()).contains(other)
                          || cuts.getOrDefault(other, Set.of()).contains(id))
              .count();
      if (count >= most) {
        worst = agent;
        most = count;
      }
    }
    return worst;
  }

  /** Returns whether the placement moves any task to an agent that has a copy of its state. */
  private static boolean hasNewCopy(LeaderView view, JobState job, List<Placement> placement) {
    AttemptState attempt = job.attempt();
    List<Placement> last = attempt == null ? List.of() : attempt.placement();
    for (int task = 0; task < Math.min(last.size(), placement.size()); task++) {
      AgentId agent = placement.get(task).agent();
      if (!last.get(task).agent().equals(agent) && view.keeps(job, agent, task)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isCommitting(JobState job) {
    for (CheckpointState open : job.unfinished()) {
      if (open.status() == CheckpointStatus.COMMITTING && open.kind().isProgress()) {
        return true;
      }
    }
    return false;
  }
}
