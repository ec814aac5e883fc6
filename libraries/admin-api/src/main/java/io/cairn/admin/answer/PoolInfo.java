package io.cairn.admin.answer;

import java.util.List;
import java.util.SortedMap;

/**
 * A pool, with the use of its slots.
 *
 * @param agents the agents that are not lost
 * @param jobs the jobs that have not ended
 */
public record PoolInfo(String name, List<Agent> agents, List<Job> jobs) {
  /**
   * An agent of the pool.
   *
   * @param usedSlots the slots in use, and those that restarting jobs keep
   * @param available whether the agent is neither draining nor excluded
   */
  public record Agent(String id, int slots, int usedSlots, boolean available) {}

  /**
   * A job of the pool.
   *
   * @param slots the number of slots that the job uses on each agent
   * @param avoids the agents that are excluded for this job
   * @param moving whether the job is yet to relocate, for a drain or a move
   * @param obstacle why a rebalance leaves the job where it is; empty if it may move
   * @param costly whether the job has standbys or so much state that a move must copy it first
   */
  public record Job(
      long id,
      String name,
      String state,
      long attempt,
      SortedMap<String, Integer> slots,
      List<String> avoids,
      boolean moving,
      String obstacle,
      boolean costly) {}
}
