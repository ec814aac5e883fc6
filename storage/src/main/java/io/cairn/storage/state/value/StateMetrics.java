package io.cairn.storage.state.value;

/**
 * The current metrics of a store's RocksDB database.
 *
 * @param fileBytes the size of the live SST files
 * @param memoryBytes the size of the memtables, which hold the rows that are not in files yet
 * @param pendingCompactionBytes the size of the files that paced compactions and purges are
 *     replacing, plus RocksDB's estimate of how much data is waiting for its own compactions
 * @param runningCompactions the number of compactions in progress
 */
public record StateMetrics(
    long fileBytes, long memoryBytes, long pendingCompactionBytes, long runningCompactions) {
  /** The metrics of a store that has no database. */
  public static final StateMetrics NONE = new StateMetrics(0, 0, 0, 0);
}
