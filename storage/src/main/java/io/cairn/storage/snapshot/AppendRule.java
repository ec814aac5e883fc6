package io.cairn.storage.snapshot;

import java.util.Collection;

/**
 * Decides whether an upload may append to an open segment. The agent, the simulator and the
 * protocol's checker all ask this class.
 *
 * <p>A segment is named after its first checkpoint. A later checkpoint may append to it only if its
 * base names the segment. The coordinators keep the files of a base, so they cannot have condemned
 * it, and they accept the ack as that of any incremental snapshot. An abort of the first
 * checkpoint, a full checkpoint and a lost file all lead to a base without the segment, and thus to
 * a new one.
 */
public final class AppendRule {
  private AppendRule() {}

  /**
   * Returns whether a snapshot may go into an open segment of its attempt.
   *
   * @param lastCheckpoint the last checkpoint that was allowed to append to the segment
   * @param ofBase the segments of the task's snapshot in the base; empty without a base
   */
  public static boolean allows(
      String segment, long lastCheckpoint, long checkpoint, Collection<String> ofBase) {
    return checkpoint == lastCheckpoint || ofBase.contains(segment);
  }
}
