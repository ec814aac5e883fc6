package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.graph.FailoverRegions;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.AttemptStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.SalvageWait;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Tasks of a job have failed. Only the parts of the job that they are in begin anew; the others go
 * on, as nothing comes to them from there. A job that is ending, moving or getting another
 * parallelism begins anew as a whole: there, all tasks depend on the same cut.
 */
public final class RegionRules {
  /** The format level from which on parts begin anew alone. */
  static final int LEVEL = 5;

  private RegionRules() {}

  /**
   * The live attempt cannot go on as it is.
   *
   * @param failed which tasks have failed
   * @param wait for checkpoints in flight
   */
  static ClusterState fail(
      ClusterState state, JobState job, IntPredicate failed, AbortCause cause, SalvageWait wait) {
    return SalvageRules.failAttempt(state, job, cause, wait, down(state, job, failed));
  }

  /** Some parts of the job wait for the next attempt already; more tasks have failed. */
  static ClusterState failMore(ClusterState state, JobState job, IntPredicate failed) {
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

  /** The parts that do not run any more; none: no part goes on. */
  private static Set<Integer> down(ClusterState state, JobState job, IntPredicate failed) {
    AttemptState attempt = job.attempt();
    if (attempt == null || !mayGoOn(state, job, attempt)) {
      return Set.of();
    }
    JobGraph graph = job.spec().graph();
    FailoverRegions parts = new FailoverRegions(graph);
    Set<Integer> down = new TreeSet<>();
    Set<Integer> all = new TreeSet<>();
    for (int task = 0; task < graph.taskCount(); task++) {
      int part = parts.of(task);
      all.add(part);
      if (failed.test(task) || attempt.tasks().get(task) == null) {
        down.add(part);
      }
    }
    return down.size() == all.size() ? Set.of() : down;
  }

  private static boolean mayGoOn(ClusterState state, JobState job, AttemptState attempt) {
    return state.members().format() >= LEVEL
        && job.status() != JobStatus.STOPPING
        && job.savepoints().stop() == null
        && !attempt.relocating()
        && attempt.finalCompleted().isNone()
        && job.scale().wish() == null
        && !job.scale().unproven();
  }
}
