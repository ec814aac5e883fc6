package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.graph.JobGraph;
import org.jspecify.annotations.Nullable;

/** An upgrade that is in progress. */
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
}
