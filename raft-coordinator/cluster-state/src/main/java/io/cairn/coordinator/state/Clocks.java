package io.cairn.coordinator.state;

import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClockJump;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.function.LongUnaryOperator;

/**
 * Advances the two clocks of the replicated state: the elapsed time, by which the rules decide, and
 * the wall clock, which is only displayed.
 *
 * <p>The wall clock follows that of the leader. A single jump does not tell which side of it is
 * wrong, and a time without a leader looks like a jump too. But a jump that is soon undone was a
 * mistake, and the dates that were given in between are then corrected. Hashed dates, such as those
 * of checkpoints, stay as they are.
 */
public final class Clocks {
  /** A smaller difference between the two clocks is an election, or an ordinary skew. */
  private static final long JUMP_MILLIS = 60_000;

  /** A later jump is taken for a new one, so that a mistake cannot change old dates. */
  private static final long UNDONE_WITHIN_MILLIS = 24 * 3_600_000;

  private Clocks() {}

  /** Adds the elapsed time, without overflowing, and sets the wall clock. */
  public static ClusterState advance(ClusterState state, long elapsedMillis, long wallMillis) {
    long elapsed = state.elapsedMillis() + elapsedMillis;
    boolean follows = state.hasLevel(RuleLevel.CORRECTED_CLOCKS);
    long jump = wallMillis - state.wallMillis() - elapsedMillis;
    return (follows && Math.abs(jump) >= JUMP_MILLIS ? jumped(state, jump, wallMillis) : state)
        .with()
        .elapsedMillis(elapsed < 0 ? Long.MAX_VALUE : elapsed)
        .wallMillis(follows ? wallMillis : Math.max(state.wallMillis(), wallMillis))
        .done();
  }

  private static ClusterState jumped(ClusterState state, long millis, long wallMillis) {
    ClockJump last = state.clockJump();
    if (last == null
        || state.wallMillis() - last.toWallMillis() > UNDONE_WITHIN_MILLIS
        || Math.abs(millis + last.millis()) > Math.abs(last.millis()) / 2) {
      return state.withClockJump(new ClockJump(wallMillis, millis));
    }
    LongUnaryOperator date =
        old ->
            old > 0 && old >= last.toWallMillis() && old <= state.wallMillis()
                ? Math.max(1, old + millis)
                : old;
    var jobs = state.jobs();
    for (JobState job : state.jobs().values()) {
      jobs = jobs.plus(job.id(), job.withCounters(job.counters().redated(date)));
    }
    var agents = state.agents();
    for (AgentState agent : state.agents().values()) {
      agents =
          agents.plus(
              agent.id(), agent.withSinceWallMillis(date.applyAsLong(agent.sinceWallMillis())));
    }
    return state
        .withClockJump(null)
        .with()
        .jobs(jobs)
        .agents(agents)
        .timeline(state.timeline().redated(date))
        .done();
  }
}
