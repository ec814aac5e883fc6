package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.snapshot.TaskProgress;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.UpgradeRequest;
import io.cairn.coordinator.checkpoint.value.AttemptTask;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new version of a job can start from the job's newest checkpoint without losing
 * anything. This class has no side effects.
 */
final class UpgradeCut {
  private UpgradeCut() {}

  /** Returns why the new version cannot start from the newest checkpoint, or null if it can. */
  static @Nullable String obstacle(JobState job, UpgradeRequest request) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    if (newest == null) {
      return withoutCheckpoint(job, request);
    }
    JobGraph next = request.spec().graph();
    String sink =
        uncommittedSink(
            job,
            id -> request.dropsStateOf(id) || (next.assignsState() && next.operator(id) == null));
    if (sink != null) {
      return sink
          + " has not committed checkpoint "
          + newest.id()
          + ", and the new version drops its state; keep that sink in this upgrade";
    }
    JobGraph graph = job.graphOf(newest);
    for (TaskProgress row : newest.tasks().values()) {
      if (row.stats().overtakenBytes() > 0
          && request.dropped().contains(graph.operatorOf(row.task()).id())) {
        return graph.taskName(row.task())
            + " has in-flight records in checkpoint "
            + newest.id()
            + ", and the new version drops it; keep that operator in this upgrade";
      }
    }
    return null;
  }

  /**
   * Handles a job that would still restore what it was submitted from. Nothing is known about the
   * output in that state. The snapshots of another cluster are assigned to tasks by number.
   */
  private static @Nullable String withoutCheckpoint(JobState job, UpgradeRequest request) {
    boolean foreign = job.savepoints().foreign() != null;
    boolean sameTasks =
        job.savepoints().foreignParallelism().isEmpty()
            && request.spec().graph().operators().equals(job.spec().graph().operators());
    boolean restores = foreign || job.savepoints().origin() != null;
    return (restores && !request.dropped().isEmpty()) || (foreign && !sameTasks)
        ? "the job has completed no checkpoint since it was restored; cancel it, and restore the"
            + " new version instead"
        : null;
  }

  /** Returns whether the newest checkpoint holds no in-flight records. */
  static boolean isAligned(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest == null || newest.tally().stats().overtakenBytes() == 0;
  }

  /**
   * Returns the name of a sink task that has not confirmed its commit of the newest checkpoint, or
   * null if there is none. Only the operators whose ids match the predicate count.
   */
  static @Nullable String uncommittedSink(JobState job, Predicate<String> counts) {
    AttemptState attempt = job.attempt();
    JobGraph ran = job.graphOf(job.attemptNumber());
    for (OperatorNode sink : job.spec().graph().operators()) {
      if (sink.kind() != OperatorNode.Kind.SINK || !counts.test(sink.id())) {
        continue;
      }
      OperatorNode then = ran.operator(sink.id());
      if (attempt == null || then == null) {
        return sink.id();
      }
      int first = ran.firstTask(sink.id());
      for (int task = first; task < first + then.parallelism(); task++) {
        AttemptTask row = attempt.tasks().get(task);
        if (row == null || row.committed().compareTo(job.newestCompleted()) < 0) {
          return ran.taskName(task);
        }
      }
    }
    return null;
  }
}
