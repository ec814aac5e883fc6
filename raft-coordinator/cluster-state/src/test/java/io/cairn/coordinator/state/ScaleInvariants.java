package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;
import static io.cairn.coordinator.state.Invariants.same;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import org.jspecify.annotations.Nullable;

/** A graph changes only while nothing runs, and each checkpoint keeps the one it was taken with. */
final class ScaleInvariants {
  private ScaleInvariants() {}

  /** What one event did to one job. */
  static void check(@Nullable JobState old, JobState job) {
    JobGraph graph = job.spec().graph();
    boolean scaled =
        old != null && !(same(old.scale(), job.scale()) && same(old.spec(), job.spec()));
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      boolean fresh = old == null || !old.checkpoints().all().contains(checkpoint.id());
      require(
          !(scaled || fresh) || job.graphOf(checkpoint).taskCount() == checkpoint.taskCount(),
          "checkpoint " + checkpoint.id() + " has lost its graph");
    }
    AttemptState attempt = job.attempt();
    if (attempt != null && attempt.status().isLive()) {
      require(attempt.placement().size() == graph.taskCount(), "tasks without a place");
      require(
          old == null
              || old.attempt() == null
              || old.spec().graph().equals(graph)
              || isNew(old, job),
          "the graph of a live attempt was changed");
    }
    boolean waits = job.scale().wish() != null;
    boolean moved = attempt != null && attempt.status() == AttemptStatus.ENDED;
    // A checkpoint of another cluster is restored as it is, and the cut follows in a later attempt.
    boolean waited =
        old != null
            && old.scale().wish() != null
            && (old.status() == job.status()
                || (old.status() == JobStatus.RESTARTING && job.status() == JobStatus.HELD));
    boolean foreign =
        job.savepoints().foreign() != null && (job.newestCompleted().isNone() || waited);
    require(
        !waits
            || (foreign && !job.status().isEnded())
            || job.status() == JobStatus.DEPLOYING
            || job.status() == JobStatus.RUNNING
            || job.status() == JobStatus.SALVAGING
            || (job.status() == JobStatus.RESTARTING && moved),
        "a job that is " + job.status() + " waits for a cut");
    require(
        !job.scale().unproven() || job.status() != JobStatus.RUNNING,
        "a parallelism with which every task runs is unproven");
    if (old != null
        && !old.spec().equals(job.spec())
        && !(UpgradeInvariants.hasSwitched(old, job) || UpgradeInvariants.hasReturned(old, job))) {
      require(
          job.spec().withGraph(old.spec().graph()).equals(old.spec()),
          "more than the graph was changed");
    }
  }

  private static boolean isNew(JobState old, JobState job) {
    return !old.attemptNumber().equals(job.attemptNumber());
  }
}
