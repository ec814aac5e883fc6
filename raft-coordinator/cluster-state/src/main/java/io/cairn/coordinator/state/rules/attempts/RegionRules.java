package io.cairn.coordinator.state.rules.attempts;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.SalvageWait;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Decides which failover regions restart when tasks fail. Only the regions of the failed tasks
 * restart. The other regions keep running, because they exchange no records with the failed ones. A
 * job that is stopping, moving to other agents, rescaling or upgrading restarts as a whole, because
 * each of these operations needs one checkpoint that all tasks take together.
 *
 * <p>A region is down while it waits for the next {@linkplain Attempt attempt}.
 */
public final class RegionRules {

  private RegionRules() {}

  /**
   * Fails the current attempt in the regions of the failed tasks.
   *
   * @param failed tells which tasks have failed
   * @param wait how long to wait for the remaining uploads of checkpoints in progress, so that the
   *     job can restart from one of them
   */
  public static ClusterState fail(
      ClusterState state, JobState job, IntPredicate failed, AbortCause cause, SalvageWait wait) {
    return SalvageRules.failAttempt(state, job, cause, wait, down(state, job, failed));
  }

  /**
   * Handles further task failures that occur while some regions are already waiting for the next
   * attempt.
   */
  public static ClusterState failMore(ClusterState state, JobState job, IntPredicate failed) {
    AttemptState attempt = job.attempt();
    if (attempt == null) {
      return state;
    }
    Set<Integer> down = down(state, job, failed);
    return state.with(
        job.withAttempt(
            down.isEmpty()
                ? attempt.withStatus(AttemptStatus.FAILED)
                : attempt.partlyDown(down, job.spec().graph())));
  }

  /** Returns the regions that are down, or an empty set if the whole job must restart. */
  private static Set<Integer> down(ClusterState state, JobState job, IntPredicate failed) {
    AttemptState attempt = job.attempt();
    if (attempt == null || !mayGoOn(state, job, attempt)) {
      return Set.of();
    }
    JobGraph graph = job.spec().graph();
    FailoverRegions regions = new FailoverRegions(graph);
    Set<Integer> down = new TreeSet<>();
    Set<Integer> all = new TreeSet<>();
    for (int task = 0; task < graph.taskCount(); task++) {
      int region = regions.of(task);
      all.add(region);
      if (failed.test(task) || attempt.tasks().get(task) == null) {
        down.add(region);
      }
    }
    boolean whole = down.size() == all.size() || (graph.hasOutlivingTask() && down.contains(0));
    return whole ? Set.of() : down;
  }

  private static boolean mayGoOn(ClusterState state, JobState job, AttemptState attempt) {
    return state.members().format() >= SinceLevel.FAILOVER_REGIONS
        && job.status() != JobStatus.STOPPING
        && !attempt.relocating()
        && attempt.finalCompleted().isNone()
        && JobChange.requested(state, job).isEmpty();
  }
}
