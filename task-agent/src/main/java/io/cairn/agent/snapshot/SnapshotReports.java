package io.cairn.agent.snapshot;

import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.CheckpointComplete;
import java.time.Duration;

/** Receives the progress of snapshots. Its methods are called on any thread and must not block. */
public interface SnapshotReports {

  /**
   * Called when a snapshot is complete on this agent's disk and has its receipt of local snapshots.
   */
  void local(SnapshotId id);

  /**
   * Called when this process takes over a snapshot that an earlier process of the agent has taken,
   * in order to upload or acknowledge it.
   */
  void resumed(SnapshotId id);

  /** Called when a snapshot is durable in the blob store. */
  void uploaded(SnapshotId id, long bytes, Duration took);

  /** Called with the ack to send for an uploaded snapshot. */
  void complete(CheckpointComplete ack);

  /** Called when a snapshot could not be taken, or can never be uploaded. */
  void declined(SnapshotId id, String reason, Blame blame);

  /**
   * What a decline is blamed on.
   *
   * @param store whether a known trouble of the store has caused it
   * @param upload whether the upload has failed, and not at a limit of the store
   */
  record Blame(boolean store, boolean upload) {}
}
