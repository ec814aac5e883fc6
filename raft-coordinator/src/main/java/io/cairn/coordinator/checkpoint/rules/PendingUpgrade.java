package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.protocol.CheckpointKind;
import org.jspecify.annotations.Nullable;

/**
 * An upgrade that is in progress. It does not react to single events, because {@link UpgradeSteps}
 * takes its next step after every event of the job.
 */
public record PendingUpgrade(@Override JobState job, Upgrade upgrade) implements JobChange {
  @Override
  public CheckpointKind checkpointKind() {
    return CheckpointKind.UPGRADE;
  }

  @Override
  public Phase phase() {
    return switch (upgrade.status()) {
      case PREPARING -> Phase.REQUESTED;
      case CUTTING -> Phase.CUTTING;
      default -> Phase.SWITCHED;
    };
  }

  @Override
  public JobGraph targetGraph() {
    return upgrade.request().spec().graph();
  }

  @Override
  public JobGraph fallbackGraph() {
    return upgrade.before().graph();
  }

  @Override
  public String excludes(CheckpointKind wanted) {
    return wanted == CheckpointKind.UPGRADE
        ? "is being upgraded already; wait until that is done"
        : "is being upgraded; wait until that is done";
  }

  @Override
  public @Nullable String forbids(CheckpointKind kind) {
    boolean first = kind == CheckpointKind.PERIODIC || kind == CheckpointKind.FINAL;
    boolean admitted =
        switch (phase()) {
          case REQUESTED -> upgrade.toCut() == null && kind != CheckpointKind.RELOCATION;
          case CUTTING -> false;
          // A savepoint of the new version would outlive a rollback.
          case SWITCHED -> first && job.unfinishedProgress() == 0;
        };
    return admitted ? null : "the job is being upgraded";
  }

  @Override
  public ClusterState slotsChanged(ClusterState state) {
    String lack = Slots.lack(state, job, targetGraph());
    if (lack != null && isInTheWay(state)) {
      return UpgradeRules.rollBack(state, job, upgrade, lack);
    }
    boolean waits = lack != null || job.status() != JobStatus.RUNNING;
    if (phase() != Phase.REQUESTED || waits == upgrade.waiting()) {
      return state;
    }
    return UpgradeRules.with(
        state, job, upgrade.withWaiting(waits).withSinceElapsedMillis(state.elapsedMillis()));
  }

  /** Returns whether the old version could run again, or could leave a draining agent. */
  private boolean isInTheWay(ClusterState state) {
    boolean blocks =
        phase() == Phase.SWITCHED
            ? !job.status().hasLiveAttempt()
            : phase() == Phase.REQUESTED && DrainRules.isToMove(state, job);
    return blocks && Slots.lack(state, job, fallbackGraph()) == null;
  }
}
