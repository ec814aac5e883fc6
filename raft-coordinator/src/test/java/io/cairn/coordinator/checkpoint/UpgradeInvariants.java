package io.cairn.coordinator.checkpoint;

import static io.cairn.coordinator.checkpoint.Invariants.require;
import static io.cairn.coordinator.checkpoint.Invariants.same;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.value.AttemptTask;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What must hold of the versions of one job. It remembers them itself. One per job and walk. */
final class UpgradeInvariants {
  private final Map<CheckpointId, JobSpec> writers = new HashMap<>();
  private @Nullable JobSpec proven;

  /** Returns whether the job has changed its version, to the new one or back. */
  static boolean hasSwitched(JobState old, JobState job) {
    boolean was = old.versions().starting() != null;
    return was
        ? job.versions().rolledBack() > old.versions().rolledBack()
        : job.versions().starting() != null;
  }

  /** Returns whether an upgrade has become DONE. */
  static boolean isDone(JobState old, JobState job) {
    return job.versions().done() > old.versions().done();
  }

  void check(JobState old, JobState job) {
    boolean changed = !same(old.versions(), job.versions()) || !same(old.spec(), job.spec());
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      boolean fresh = writers.putIfAbsent(checkpoint.id(), old.spec()) == null;
      require(
          !(changed || fresh) || job.specOf(checkpoint).equals(writers.get(checkpoint.id())),
          "checkpoint " + checkpoint.id() + " has lost the version that took it");
    }
    Upgrade was = old.versions().starting();
    boolean completed = !job.newestCompleted().equals(old.newestCompleted());
    require(isDone(old, job) == (was != null && completed), "DONE is not the first checkpoint");
    require(!job.status().isEnded() || job.versions().inProgress() == null, "it outlives its job");
    require(
        job.status() != JobStatus.HELD || job.versions().inProgress() == null,
        "a HELD job is being upgraded");
    if (hasSwitched(old, job)) {
      require(job.unfinishedProgress() == 0, "a checkpoint of the other version may complete");
      require(Slots.of(job).isEmpty(), "tasks of the other version run");
      if (was == null) {
        proven = old.spec();
        checkDroppedSinks(old, job);
      } else {
        require(job.spec().equals(proven), "a rollback gives another version than there was");
      }
    }
  }

  private static void checkDroppedSinks(JobState old, JobState job) {
    JobGraph graph = old.spec().graph();
    for (int task : graph.sinks()) {
      String sink = graph.operatorOf(task).id();
      if (job.versions().upgrade().request().dropsStateOf(sink)
          && !job.newestCompleted().isNone()) {
        JobGraph ran = job.graphOf(job.attemptNumber());
        int instance = Math.min(graph.instanceOf(task), ran.operator(sink).parallelism() - 1);
        AttemptTask row = job.attempt().tasks().get(ran.firstTask(sink) + instance);
        require(
            row != null && row.committed().equals(job.newestCompleted()),
            "a sink is dropped before it has committed the cut");
      }
    }
  }
}
