package io.cairn.storage.state.database;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.compaction.CompactionSettings;
import io.cairn.storage.state.value.ChangelogSettings;
import io.cairn.storage.state.value.KeyGroups;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings for opening a {@link io.cairn.storage.state.KeyedStateStore}.
 *
 * @param resources the resources that all stores of the process share. They must outlive the store.
 * @param keyGroups the operator's number of key groups, from 1 to {@link KeyGroups#MAX}
 * @param range the key groups that this task owns
 * @param smallStateBytes the size up to which the task's state counts as <i>small</i>. The size
 *     includes both keyed state and operator state. The snapshot of a small state contains the keys
 *     and values directly, instead of RocksDB's files. The limit may be at most {@value
 *     SmallRows#MAX_BYTES}. With a limit of 0, no state counts as small.
 * @param pacedFileBytes the size of the files that the compactions of a large state write, or 0 to
 *     leave all compactions to RocksDB. It is also the unit in which these compactions are paced,
 *     so that they do not hold up a checkpoint. Release 0.3.0 can open the state only if this is 0.
 * @param changelog the limits of the changelog, or null if every barrier is to flush. Release 0.6.0
 *     can read the snapshots only if this is null.
 */
public record StateSettings(
    StateResources resources,
    int keyGroups,
    KeyGroupRange range,
    int smallStateBytes,
    long pacedFileBytes,
    @Nullable ChangelogSettings changelog) {

  /** The smallest size of paced files. A file must hold several of RocksDB's blocks. */
  public static final long MIN_PACED_FILE_BYTES = 16 << 10;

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
    if (pacedFileBytes != 0 && pacedFileBytes < MIN_PACED_FILE_BYTES) {
      throw new IllegalArgumentException("invalid file size of " + pacedFileBytes + " bytes");
    }
  }

  /** Creates settings with paced compactions. */
  public StateSettings(
      StateResources resources, int keyGroups, KeyGroupRange range, int smallStateBytes) {
    this(resources, keyGroups, range, smallStateBytes, CompactionSettings.TARGET_FILE_BYTES, null);
  }

  /** Creates settings with paced compactions and the default size limit for a small state. */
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
  public StateSettings withRange(KeyGroupRange other) {
    return new StateSettings(
        resources, keyGroups, other, smallStateBytes, pacedFileBytes, changelog);
  }

  /** Returns a copy with a different size limit for a small state. */
  public StateSettings withSmallStateBytes(int bytes) {
    return new StateSettings(resources, keyGroups, range, bytes, pacedFileBytes, changelog);
  }

  /** Returns a copy with a different {@link #pacedFileBytes}. */
  public StateSettings withPacedFileBytes(long bytes) {
    return new StateSettings(resources, keyGroups, range, smallStateBytes, bytes, changelog);
  }

  /** Returns a copy whose store keeps a changelog whenever that pays. */
  public StateSettings withChangelog(ChangelogSettings limits) {
    return new StateSettings(resources, keyGroups, range, smallStateBytes, pacedFileBytes, limits);
  }

  /** Returns the size of the files that compactions write, whether or not they are paced. */
  public long compactedFileBytes() {
    return isPaced() ? pacedFileBytes : CompactionSettings.TARGET_FILE_BYTES;
  }

  CompactionSettings compaction() {
    return new CompactionSettings(range, compactedFileBytes(), isPaced());
  }

  boolean isPaced() {
    return pacedFileBytes > 0;
  }
}
