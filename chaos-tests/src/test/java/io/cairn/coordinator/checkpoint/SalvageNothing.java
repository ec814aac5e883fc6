package io.cairn.coordinator.checkpoint;

import io.cairn.coordinator.checkpoint.setting.SalvageWait;

/** A bug to plant: a failure ends a cut that is on disks. */
public final class SalvageNothing {
  private SalvageNothing() {}

  /** In the place of what the failure's event says. */
  public static SalvageWait salvage(Object event) {
    return SalvageWait.NONE;
  }
}
