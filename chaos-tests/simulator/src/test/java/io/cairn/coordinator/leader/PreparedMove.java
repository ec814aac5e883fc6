package io.cairn.coordinator.leader;

import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.loop.LeaderLoop;
import io.cairn.coordinator.leader.loop.LeaderTerm;
import io.cairn.coordinator.leader.placement.Preparer;
import io.cairn.coordinator.leader.placement.RestartPause;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.leader.plan.Preparations;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;

/**
 * Shows the simulator how far a leader has prepared a move. The class is in the product's package,
 * because {@link Move} is not public.
 *
 * @param round the number of the present round of copying, from 1
 * @param ready whether the preparation is over
 * @param copies for each agent, the tasks whose snapshots it must copy
 */
public record PreparedMove(int round, boolean ready, Map<AgentId, Set<TaskKey>> copies) {
  /** How long the copying may make no progress before the job moves without it. */
  public static final long STALLED_MILLIS = Move.STALLED_MILLIS;

  /** A round that takes longer than this is followed by another one. */
  public static final long RECENT_MILLIS = Move.RECENT_MILLIS;

  /** The size from which a move is prepared. */
  public static final long LARGE_BYTES = NewestSnapshots.LARGE_BYTES;

  /** The size from which a job waits for its lost agent instead of downloading. */
  public static final long WORTH_WAITING_BYTES = RestartPause.WORTH_WAITING_BYTES;

  private static final Field TERM = field(LeaderLoop.class, "leading");
  private static final Field PREPARER = field(LeaderTerm.class, "preparer");
  private static final Field PREPARATIONS = field(Preparer.class, "current");

  /** Returns the move of a job, or null if the loop prepares none. */
  public static PreparedMove of(LeaderLoop loop, JobId job) {
    try {
      Object term = TERM.get(loop);
      Move move =
          term == null
              ? null
              : ((Preparations) PREPARATIONS.get(PREPARER.get(term))).moves().get(job);
      return move == null
          ? null
          : new PreparedMove(move.round().number(), move.ready(), move.copies());
    } catch (IllegalAccessException e) {
      throw new LinkageError("cannot read the leader's preparations", e);
    }
  }

  private static Field field(Class<?> owner, String name) {
    try {
      Field field = owner.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new LinkageError(owner.getName() + " has no field " + name, e);
    }
  }
}
