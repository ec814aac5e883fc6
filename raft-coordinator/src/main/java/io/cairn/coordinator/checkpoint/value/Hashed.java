package io.cairn.coordinator.checkpoint.value;

/**
 * A part of the replicated state that can compute its own hash.
 *
 * <p>The hashes are part of the stored format. Snapshots are verified against them, and an old log
 * must always replay to the same hash. So a new field may contribute to a hash only when it is set.
 * Fields that are only displayed contribute nothing.
 */
public interface Hashed {
  /**
   * Returns a 64-bit hash that is equal for equal values in every JVM, however the values were
   * built. It is not cryptographic: it detects replicas that differ, not forgeries.
   */
  long stateHash();
}
