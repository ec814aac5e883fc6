package io.cairn.coordinator.protocol.snapshot;

import io.cairn.coordinator.protocol.value.Coded;

/** How far one task's snapshot for a checkpoint has come. */
public enum SnapshotPhase implements Coded {
  /** The task has received the barrier. */
  STARTED,
  /** The snapshot is on the agent's disk, and the agent has recorded that it is there. */
  LOCAL,
  /** The snapshot is durable in the blob store. */
  ACKED
}
