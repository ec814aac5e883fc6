package io.cairn.coordinator.sickness;

import io.cairn.coordinator.state.value.AgentId;
import io.cairn.storage.blob.StoreTrouble;

/**
 * Reads causes from the words of 0.7.0. Its agents send no codes, and a cluster stores none below
 * format level 16. These methods are only for what has no code.
 */
public final class WordedCauses {
  private WordedCauses() {}

  public static boolean isOfStore(String reason) {
    return StoreTrouble.namedIn(reason).isPresent();
  }

  /** Returns whether the store has refused a snapshot, for another cause than a limit. */
  public static boolean isRefusedUpload(String reason) {
    return reason.contains("its snapshot cannot be uploaded")
        && StoreTrouble.namedIn(reason).filter(StoreTrouble::isLimit).isEmpty();
  }

  public static boolean isEviction(String reason, AgentId from) {
    return reason.startsWith("agent " + from + " is sick: ");
  }

  /** Returns whether a leader has handed over because it reached too few agents. */
  public static boolean isLackOfAgents(String cause) {
    return cause.endsWith("handed over because it reached fewer than half of the agents");
  }
}
