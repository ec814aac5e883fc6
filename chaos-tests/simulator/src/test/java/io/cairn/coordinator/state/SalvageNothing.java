package io.cairn.coordinator.state;

import io.cairn.coordinator.state.setting.SalvageWait;

/** A bug to plant: a failure ends a cut that is on disks. */
public final class SalvageNothing {
  private SalvageNothing() {}

  /** In the place of what the failure's event says. */
  public static SalvageWait salvage(Object event) {
    return SalvageWait.NONE;
  }
}
