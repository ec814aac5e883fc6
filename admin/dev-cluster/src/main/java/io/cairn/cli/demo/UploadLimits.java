package io.cairn.cli.demo;

import java.util.Map;

/**
 * Limits the upload speed of the demo's agents. The limits slow checkpoints down, so that a viewer
 * sees the acks arrive, and so that a kill can meet uploads in progress.
 */
final class UploadLimits {
  /**
   * The limit of each agent, in bytes per second. A checkpoint of the demo has about 100 KiB on
   * each agent. The second agent is slower. That leaves a period of about a second in which the
   * first agent's acks are confirmed and the second agent's acks are still missing.
   */
  static final Map<String, Long> OF_AGENTS = Map.of("a1", 256L << 10, "a2", 96L << 10);

  private UploadLimits() {}
}
