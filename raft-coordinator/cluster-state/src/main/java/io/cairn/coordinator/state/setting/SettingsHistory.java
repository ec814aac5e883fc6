package io.cairn.coordinator.state.setting;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.HashedMap;

/**
 * The last {@link #MAX_CHANGES} changes of settings in the cluster.
 *
 * @param last the number of the newest change, or 0 if there is none
 * @param changes the changes by number
 */
public record SettingsHistory(long last, HashedMap<Long, SettingsChange> changes) {
  /**
   * The number of changes that are kept. They take at most about 1 MB, and are enough for years of
   * manual changes.
   */
  public static final int MAX_CHANGES = 1_000;

  /** The history before the first change. */
  public static final SettingsHistory EMPTY = new SettingsHistory(0, HashedMap.empty());

  /** Adds a change, and drops the oldest one if there are too many. */
  public SettingsHistory plus(SettingsChange change) {
    return new SettingsHistory(
        Math.max(last, change.number()), changes.plus(change.number(), change, MAX_CHANGES));
  }

  /** Adds the history to a hash. It adds nothing if there has been no change. */
  public void addTo(Hash64 hash) {
    if (last > 0) {
      hash.add("settings").add(last).add(changes.sum());
    }
  }
}
