package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.agents.KillRules;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the code of jobs has done to the processes of agents, according to their last heartbeats.
 * This class is thread-safe.
 */
public final class CodeWarnings {
  /** An agent sends no more than this. 1,000 agents then need at most 50 MB. */
  private static final int MOST_PER_AGENT = 16;

  /** Enough for a sentence and about 25 frames of a stack. */
  private static final int MAX_WHY_BYTES = 3_000;

  /** The kinds of warnings, the most harmful first. Each has an alarm of the same name. */
  public enum Kind {
    TASK_NOT_STOPPED,
    JVM_DEFAULTS_CHANGED,
    THREADS_LEFT
  }

  /**
   * One warning.
   *
   * @param job the id of the job, or 0 if the agent does not know which job it was
   * @param exits whether the agent will exit by itself, so that its supervisor restarts it
   */
  public record Warning(
      AgentId agent, Kind kind, long job, long forMillis, String why, boolean exits) {
    public Warning {
      why = Text.cut(why, MAX_WHY_BYTES);
    }
  }

  private final Map<Placement, List<Warning>> reported = new ConcurrentHashMap<>();

  /** Replaces the warnings of a process. */
  public void put(Placement process, List<Warning> warnings) {
    if (warnings.isEmpty()) {
      reported.remove(process);
    } else {
      reported.put(process, warnings.stream().limit(MOST_PER_AGENT).toList());
    }
  }

  /** Returns all warnings, by kind and then by agent. */
  public List<Warning> all() {
    return reported.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(Warning::kind).thenComparing(Warning::agent))
        .toList();
  }

  /** Forgets the warnings of processes that are lost or replaced. */
  public void forgetGone(ClusterState state) {
    reported.keySet().removeIf(process -> KillRules.isGone(state, process));
  }

  public void clear() {
    reported.clear();
  }
}
