package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a job that {@linkplain JobGraph#beginsAgain begins again} in each attempt. The
 * cluster still needs checkpoints to move and to end such a job, but they hold nothing. Users
 * therefore cannot ask for checkpoints, and must agree before an upgrade costs the state.
 *
 * <p>The same code keeps its state if it has started with state, for example from a savepoint.
 * These rules then remove the mark from its graph, so that the graph of each version says what the
 * checkpoints of that version hold.
 */
public final class WithoutCheckpoints {
  /** The refusal of a checkpoint that a user asks for. */
  public static final String NO_CHECKPOINT =
      "the job takes no checkpoints, so this one would hold nothing; take a savepoint, or set"
          + " Flink's execution.checkpointing.interval";

  private WithoutCheckpoints() {}

  /** Returns the refusal of settings that would schedule empty checkpoints, or else null. */
  public static @Nullable Verdict refusal(ClusterState state, JobGraph graph, JobSettings policy) {
    return graph.beginsAgain() && CheckpointSchedule.of(policy).mode() == CheckpointSchedule.Mode.ON
        ? Verdict.invalid(
            state,
            "the job's program enables no checkpoints, so periodic ones would hold nothing; set"
                + " Flink's execution.checkpointing.interval, or set intervalMillis,"
                + " commitGoalMillis, recoveryGoalMillis and overheadPercent to 0")
        : null;
  }

  /** Returns the refusal of an upgrade, or null if these rules allow it. */
  public static @Nullable Verdict refusal(
      ClusterState state, JobState job, UpgradeRequest request) {
    JobGraph graph = job.spec().graph();
    // A job that does not run has already lost its state.
    if (graph.beginsAgain()
        && job.status() == JobStatus.RUNNING
        && !dropsAll(graph, request.dropped())) {
      return Verdict.conflict(
          state,
          ("%s takes no checkpoints, so another version would begin again without its state; to"
                  + " keep the state, first run 'cairn job stop %1$s --savepoint NAME', or accept"
                  + " the loss with --drop-state %s")
              .formatted(job.spec().name(), graph.operators().get(0).id()));
    }
    try {
      return refusal(
          state,
          fitted(job, request).spec().graph(),
          job.schedule().with(request.settings()).policy());
    } catch (IllegalArgumentException outOfRange) {
      return null; // The rules of every upgrade deal with that.
    }
  }

  /** Returns the request as it is carried out. */
  public static UpgradeRequest fitted(JobState job, UpgradeRequest request) {
    JobSpec spec = request.spec();
    if (job.spec().graph().beginsAgain()) {
      // The cut holds nothing that could be dropped, or that a later rollback could miss.
      return request.withDropped(List.of());
    }
    boolean hasState =
        job.status() == JobStatus.RUNNING
            || !job.newestWithState().isNone()
            || job.savepoints().origin() != null
            || job.savepoints().foreign() != null;
    return hasState ? request.withSpec(startingWithState(spec, request.dropped())) : request;
  }

  /** Returns the specification of a job that is submitted with this origin. */
  public static JobSpec fitted(ClusterState state, JobSpec spec, @Nullable RestoreOrigin origin) {
    if (origin == null || !spec.graph().beginsAgain()) {
      return spec;
    }
    JobState source = state.existing(origin.job());
    return source.holdsState(source.existing(origin.savepoint()))
        ? startingWithState(spec, origin.dropped())
        : spec;
  }

  private static JobSpec startingWithState(JobSpec spec, Collection<String> dropped) {
    JobGraph graph = spec.graph();
    return !graph.beginsAgain() || dropsAll(graph, dropped)
        ? spec
        : spec.withGraph(graph.keepingState());
  }

  /** Without the state of the first operator, the others discard theirs too. */
  private static boolean dropsAll(JobGraph graph, Collection<String> dropped) {
    return dropped.contains(graph.operators().get(0).id());
  }
}
