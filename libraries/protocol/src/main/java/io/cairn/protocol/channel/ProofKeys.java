package io.cairn.protocol.channel;

import java.util.List;

/**
 * Supplies the currently valid shared secrets, each at least 16 bytes long. It is called for every
 * new connection, from any thread.
 */
@FunctionalInterface
public interface ProofKeys {
  /**
   * Returns at least one secret. This process uses the first for its own proof, and accepts a proof
   * made with any of them.
   */
  List<byte[]> current();
}
