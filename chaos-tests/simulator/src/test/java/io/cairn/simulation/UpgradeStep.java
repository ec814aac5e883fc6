package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps of an upgrade, as seen from outside. Every death is counted under the step it hits. */
enum UpgradeStep {
  /** The agents fetch the jars, and copy state. */
  PREPARATION,
  /** The cut is in progress. */
  CUT,
  /** The cut is complete, and the old version's sinks commit it. */
  COMMIT_OF_CUT,
  /** The job has the new version, which is not deployed. */
  SWITCH,
  DEPLOYMENT,
  /** The new version runs, and has not begun a checkpoint. */
  TRIAL,
  /** The first checkpoint of the new version waits for acks. */
  FIRST_CHECKPOINT,
  /** The metadata of that checkpoint is being written. */
  FIRST_METADATA,
  /** The upgrade is rolled back, and the old version does not run yet. */
  ROLLBACK;

  /** Returns the step at which a job is, or null if it is not being upgraded. */
  static @Nullable UpgradeStep of(JobState job) {
    Upgrade upgrade = job.versions().upgrade();
    if (upgrade == null || job.status().isEnded()) {
      return null;
    }
    return switch (upgrade.status()) {
      case PREPARING -> PREPARATION;
      case CUTTING -> upgrade.cut().isNone() ? CUT : COMMIT_OF_CUT;
      case STARTING -> ofNewVersion(job);
      case ROLLED_BACK ->
          job.status() != JobStatus.RUNNING && job.newestCompleted().equals(upgrade.cut())
              ? ROLLBACK
              : null;
      case DONE -> null;
    };
  }

  private static UpgradeStep ofNewVersion(JobState job) {
    for (CheckpointState open : job.unfinished()) {
      if (open.kind().isProgress()) {
        return open.status().wantsAcks() ? FIRST_CHECKPOINT : FIRST_METADATA;
      }
    }
    if (!job.status().hasLiveAttempt()) {
      return SWITCH;
    }
    return job.status() == JobStatus.DEPLOYING ? DEPLOYMENT : TRIAL;
  }

  /** Returns the name under which a death at this step is counted. */
  String death(boolean ofLeader) {
    return "upgrade: death of " + (ofLeader ? "the leader" : "an agent") + " at " + this;
  }

  /** Counts the death of a process. It must be called while the process is still alive. */
  static void dies(Cluster cluster, String process) {
    SimCoordinator leader = cluster.leader();
    boolean leads = leader != null && leader.id.equals(process);
    for (JobState job : cluster.ledger().state().jobs().values()) {
      UpgradeStep step = of(job);
      if (step != null && (leads || agentsOf(job).contains(new AgentId(process)))) {
        cluster.world().count(step.death(leads));
      }
    }
  }

  /** Returns the agents of the job's newest attempt. */
  static List<AgentId> agentsOf(JobState job) {
    return job.attempt() == null
        ? List.of()
        : job.attempt().placement().stream().map(Placement::agent).toList();
  }
}
