package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.OptionalLong;

/**
 * Remembers the state hash at each recent log index, so that two replicas can be compared at an
 * index that both have applied. The apply thread writes the hashes, and any thread may read them.
 */
final class StateHashes implements AppliedListener {
  /** The number of hashes to keep. They need 96 KiB and cover 0.2 s at 20,000 entries a second. */
  static final int CAPACITY = 4_096;

  private final long[] indexes = new long[CAPACITY];
  private final long[] hashes = new long[CAPACITY];
  private final long[] hashesWithoutTexts = new long[CAPACITY];
  private long written;

  @Override
  public synchronized void onApplied(Applied applied) {
    put(applied.index(), applied.after());
  }

  @Override
  public synchronized void onReplaced(long index, ClusterState state) {
    written = 0; // The hashes of the entries that the snapshot skips are unknown.
    put(index, state);
  }

  private void put(long index, ClusterState state) {
    int at = (int) (written % CAPACITY);
    indexes[at] = index;
    hashes[at] = state.stateHash();
    // The state keeps running sums of both kinds, so this visits no job and no request.
    hashesWithoutTexts[at] = state.hash(false);
    written++;
  }

  /**
   * Returns the hash of the state at a log index. Not every log entry changes the state, so the
   * result is the latest hash that was recorded at or before that index. The caller must make sure
   * that this replica has applied the index.
   *
   * @return the hash, or empty if the index is too old
   */
  synchronized OptionalLong at(long index) {
    return find(hashes, index);
  }

  /** Works like {@link #at}, for the hash that leaves out the texts for people. */
  synchronized OptionalLong withoutTextsAt(long index) {
    return find(hashesWithoutTexts, index);
  }

  private OptionalLong find(long[] recorded, long index) {
    long oldest = Math.max(0, written - CAPACITY);
    for (long i = written - 1; i >= oldest; i--) {
      int at = (int) (i % CAPACITY);
      if (indexes[at] <= index) {
        return OptionalLong.of(recorded[at]);
      }
    }
    return OptionalLong.empty();
  }
}
