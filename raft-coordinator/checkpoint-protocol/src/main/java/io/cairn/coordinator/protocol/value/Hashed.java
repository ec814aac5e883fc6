package io.cairn.coordinator.protocol.value;

/**
 * A part of the replicated state that can compute its own hash.
 *
 * <p>The hashes are part of the stored format. Raft snapshots are verified against them, and an old
 * log must always replay to the same hash. So a field that a later release adds may contribute to a
 * hash only when it has a value other than its default. Fields that are only displayed contribute
 * nothing.
 */
public interface Hashed {
  /**
   * Returns a 64-bit hash that is equal for equal values in every JVM, however the values were
   * built. It is not cryptographic: it detects replicas that differ, not forgeries.
   */
  long stateHash();
}
