package io.cairn.protocol.channel;

import java.util.List;

/**
 * Supplies the shared secrets with which the two sides of a connection authenticate each other.
 * Each side sends a <em>proof</em> that it knows a secret. Every secret must be at least 16 bytes
 * long. The supplier is called for every new connection, from any thread.
 */
@FunctionalInterface
public interface ProofKeys {
  /**
   * Returns at least one secret. This process uses the first for its own proof, and accepts a proof
   * made with any of them.
   */
  List<byte[]> current();
}
