package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;

/** How far the upgrade of a job has come. See docs/internals/state-machines.md. */
public enum UpgradeStatus implements Coded {
  /** The old version runs, while agents fetch the new jars and any state that must move. */
  PREPARING,
  /** The old version's sources have stopped. It takes the UPGRADE checkpoint, and commits it. */
  CUTTING,
  /** The job has the new version, which has not completed a checkpoint yet. */
  STARTING,
  /** The new version has completed a checkpoint. */
  DONE,
  /** The upgrade was given up, and the job has the old version. */
  ROLLED_BACK;

  /** Returns whether the outcome of the upgrade is still open. */
  public boolean isInProgress() {
    return this != DONE && this != ROLLED_BACK;
  }
}
