package io.cairn.storage.state;

import io.cairn.api.KeyGroupRange;
import java.util.Objects;

/**
 * The settings for opening a {@link KeyedStateStore}.
 *
 * @param resources the resources that all stores of the process share. They must outlive the store.
 * @param keyGroups the operator's number of key groups, from 1 to {@link KeyGroups#MAX}
 * @param range the key groups that this task owns
 * @param smallStateBytes the size up to which the task's state counts as <i>small</i>. The size
 *     includes both keyed state and operator state. The snapshot of a small state contains the keys
 *     and values directly, instead of RocksDB's files. The limit may be at most {@value
 *     SmallRows#MAX_BYTES}. With a limit of 0, no state counts as small.
 */
public record StateSettings(
    StateResources resources, int keyGroups, KeyGroupRange range, int smallStateBytes) {

  /** Checks the key group range and the size limit. */
  public StateSettings {
    Objects.requireNonNull(resources);
    if (range.last() >= KeyGroups.checkCount(keyGroups)) {
      throw new IllegalArgumentException(range + " is not within " + keyGroups + " key groups");
    }
    if (smallStateBytes < 0 || smallStateBytes > SmallRows.MAX_BYTES) {
      throw new IllegalArgumentException(
          "invalid small state limit of " + smallStateBytes + " bytes");
    }
  }

  /** Creates settings with the default size limit for a small state. */
  public StateSettings(StateResources resources, int keyGroups, KeyGroupRange range) {
    this(resources, keyGroups, range, SmallRows.MAX_BYTES);
  }

  /** Returns the settings for one task of an operator. */
  public static StateSettings of(
      StateResources resources, int keyGroups, int instance, int parallelism) {
    return new StateSettings(
        resources, keyGroups, KeyGroups.rangeOf(instance, keyGroups, parallelism));
  }

  /** Returns the settings for a task of the same operator that owns other key groups. */
  StateSettings withRange(KeyGroupRange other) {
    return new StateSettings(resources, keyGroups, other, smallStateBytes);
  }

  /** Returns a copy with a different size limit for a small state. */
  public StateSettings withSmallStateBytes(int bytes) {
    return new StateSettings(resources, keyGroups, range, bytes);
  }
}
