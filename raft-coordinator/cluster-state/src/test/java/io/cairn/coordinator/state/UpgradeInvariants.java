package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;
import static io.cairn.coordinator.state.Invariants.same;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AttemptTask;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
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

  /** Returns whether the job has gone back to a previous version and its cut. */
  static boolean hasReturned(JobState old, JobState job) {
    VersionHistory history = job.versions().history();
    PreviousVersion target = old.versions().history().version(history.returnedTo());
    return history.present() > old.versions().history().present()
        && !isDone(old, job)
        && target != null
        && target.cut().equals(job.newestCompleted())
        && target.spec().equals(job.spec());
  }

  /** Returns whether a checkpoint is the cut of a previous version, or is about to become one. */
  static boolean isCut(JobState job, CheckpointId id) {
    Upgrade upgrade = job.versions().starting();
    return (upgrade != null && upgrade.cut().equals(id))
        || job.versions().history().previous().stream()
            .anyMatch(each -> each.job().equals(job.id()) && each.cut().equals(id));
  }

  /** Returns whether an upgrade has become DONE. */
  static boolean isDone(JobState old, JobState job) {
    return job.versions().done() > old.versions().done();
  }

  /** Takes the versions of the job's present checkpoints from the job itself. */
  void beginWith(JobState job) {
    job.checkpoints().values().forEach(each -> writers.put(each.id(), job.specOf(each)));
  }

  void check(ClusterState state, Event event, JobState old, JobState job) {
    boolean changed = !same(old.versions(), job.versions()) || !same(old.spec(), job.spec());
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      boolean fresh = writers.putIfAbsent(checkpoint.id(), old.spec()) == null;
      require(
          !(changed || fresh) || job.specOf(checkpoint).equals(writers.get(checkpoint.id())),
          "checkpoint " + checkpoint.id() + " has lost the version that took it");
    }
    Upgrade was = old.versions().starting();
    if (was != null && proven == null) {
      proven = was.before(); // The job was created for a return to a cut.
    }
    boolean completed = !job.newestCompleted().equals(old.newestCompleted());
    require(isDone(old, job) == (was != null && completed), "DONE is not the first checkpoint");
    require(!job.status().isEnded() || job.versions().inProgress() == null, "it outlives its job");
    require(
        job.status() != JobStatus.HELD || job.versions().inProgress() == null,
        "a HELD job is being upgraded");
    if (hasReturned(old, job)) {
      require(job.unfinishedProgress() == 0, "a checkpoint of the abandoned version may complete");
      require(Slots.of(job).isEmpty(), "tasks of the abandoned version run");
      require(
          job.retained().get(job.retained().size() - 1).id().equals(job.newestCompleted()),
          "a checkpoint after the cut is left, or the cut is not");
    }
    if (hasSwitched(old, job)) {
      require(job.unfinishedProgress() == 0, "a checkpoint of the other version may complete");
      require(Slots.of(job).isEmpty(), "tasks of the other version run");
      if (was == null) {
        proven = old.spec();
        checkDroppedSinks(state, event, old, job);
      } else {
        // A job that waits for slots can be made smaller by the event that rolls it back.
        JobSpec back =
            job.scale().equals(JobScale.NONE) ? job.spec() : job.spec().withGraph(proven.graph());
        require(back.equals(proven), "a rollback gives another version than there was");
      }
    }
  }

  private static void checkDroppedSinks(
      ClusterState state, Event event, JobState old, JobState job) {
    Upgrade upgrade = job.versions().upgrade();
    boolean waited =
        state.elapsedMillis() - upgrade.requestedElapsedMillis()
            >= upgrade.request().timeoutMillis();
    boolean cannotRun =
        old.status() == JobStatus.HELD
            || event instanceof JobEvent.JobHeld
            || (event instanceof JobEvent.TaskStatusUpdate damage
                && damage.phase() == TaskPhase.FAILED
                && !damage.checkpoint().isNone())
            || old.budget().counted() >= old.policy().get(Setting.MAX_RESTARTS)
            || (event instanceof JobEvent.SettingsChanged
                && old.budget().counted() > job.policy().get(Setting.MAX_RESTARTS));
    if (state.hasLevel(RuleLevel.SAFE_CHANGES)
        && upgrade.request().step().returnsTo() == 0
        && (waited || cannotRun)) {
      return; // The user has dropped these sinks, and they have had their chance.
    }
    JobGraph graph = old.spec().graph();
    for (int task : graph.sinks()) {
      String sink = graph.operatorOf(task).id();
      if (job.versions().upgrade().request().dropsStateOf(sink)
          && !job.newestCompleted().isNone()) {
        JobGraph ran = job.graphOf(job.attemptNumber());
        int instance = Math.min(graph.instanceOf(task), ran.operator(sink).parallelism() - 1);
        AttemptTask row = job.attempt().tasks().get(ran.firstTask(sink) + instance);
        // After a restart from an older checkpoint, the sink has committed more than the cut.
        require(
            row != null && row.committed().compareTo(job.newestCompleted()) >= 0,
            "a sink is dropped before it has committed the cut");
      }
    }
  }
}
