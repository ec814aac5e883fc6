package io.cairn.storage.state.value;

/**
 * Gives the hard links of a snapshot back to its store, which uses them for a later snapshot. A
 * snapshot with a changelog has nearly the same files as the one before, so this saves a link and a
 * deletion for each file of the state.
 */
@FunctionalInterface
public interface SnapshotRecycler {
  /**
   * Takes files out of the snapshot's directory, which the caller then deletes. Any thread may call
   * this once, after the snapshot has been uploaded.
   *
   * @param appended whether the upload went to an open segment. Later snapshots can then upload
   *     smaller slices of a materialization, because a slice needs no segment of its own.
   */
  void recycle(boolean appended);
}
