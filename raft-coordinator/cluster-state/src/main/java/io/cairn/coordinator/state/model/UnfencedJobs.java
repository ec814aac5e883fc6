package io.cairn.coordinator.state.model;

import java.util.List;

/**
 * The jobs whose sinks have no fencing, and may be open on one agent.
 *
 * @param names the jobs' names, in ascending order
 * @param pauseAfterMillis how long the agent goes without a leader before it pauses those sinks
 */
public record UnfencedJobs(List<String> names, long pauseAfterMillis) {

  /** The value of an agent without such sinks. */
  public static final UnfencedJobs NONE = new UnfencedJobs(List.of(), 0);

  /** Sorts the names, and drops repeated ones. */
  public UnfencedJobs {
    names = names.stream().distinct().sorted().toList();
  }
}
