package io.cairn.coordinator.state.failure;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * Counts a job's failures in a row, and says when its next {@linkplain Attempt attempt} is due.
 *
 * @param failuresInRow the attempts that have failed since the last completed checkpoint. For a job
 *     without periodic checkpoints, the count is reset when an attempt lasts for {@link
 *     #FORGIVEN_AFTER_MILLIS}
 * @param notBeforeElapsedMillis when the next attempt is due, by the clock in the replicated state
 * @param excused how many of those failures an outage of a store or a sick agent has caused. They
 *     lengthen the pause before the next attempt, but do not use up the job's restarts
 * @param killsAgents whether the job is HELD because it keeps killing its agents
 */
public record RestartBudget(
    @Field(6) int failuresInRow,
    @Field(7) long notBeforeElapsedMillis,
    @Field(value = 58, level = RuleLevel.STORE_OUTAGES) int excused,
    @Field(value = 60, level = RuleLevel.AGENT_KILLS) boolean killsAgents) {
  /**
   * How long an attempt must last before the job's earlier failures no longer count. This applies
   * only to jobs without periodic checkpoints. The ten minutes are counted from the time when the
   * attempt was due.
   */
  public static final long FORGIVEN_AFTER_MILLIS = 600_000;

  /** The budget of a job that has not failed yet. */
  public static final RestartBudget FRESH = new RestartBudget(0, 0);

  /** Creates a budget in which every failure counts. */
  public RestartBudget(int failuresInRow, long notBeforeElapsedMillis) {
    this(failuresInRow, notBeforeElapsedMillis, 0, false);
  }

  /** Returns the failures that count against the job's limit of restarts. */
  public int counted() {
    return failuresInRow - excused;
  }

  public RestartBudget plusFailure() {
    return new RestartBudget(failuresInRow + 1, notBeforeElapsedMillis, excused, killsAgents);
  }

  public RestartBudget plusExcused() {
    return new RestartBudget(failuresInRow, notBeforeElapsedMillis, excused + 1, killsAgents);
  }

  public RestartBudget dueAt(long elapsedMillis) {
    return new RestartBudget(failuresInRow, elapsedMillis, excused, killsAgents);
  }

  /** Returns the budget of a job that is held because it keeps killing its agents. */
  public RestartBudget killingAgents() {
    return new RestartBudget(failuresInRow, notBeforeElapsedMillis, excused, true);
  }
}
