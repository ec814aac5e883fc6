package io.cairn.coordinator.checker;

import com.google.protobuf.ByteString;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.storage.snapshot.AckRecord;
import org.jspecify.annotations.Nullable;

/** Something that has happened outside the protocol, or that a leader has once seen in it. */
sealed interface Fact {
  /** An attempt has started, and its source continues after {@code position} records. */
  record Started(int attempt, int position) implements Fact {}

  /** The tasks of an attempt have died. Their agents still upload the local snapshots. */
  record Failed(int attempt) implements Fact {}

  /**
   * A leader may tell the tasks of a checkpoint.
   *
   * @param reusable the source's file in the base, if there is a base
   */
  record Requested(
      CheckpointId id, int attempt, CheckpointKind kind, @Nullable SegmentPath reusable)
      implements Fact {}

  /** A task has taken its snapshot after {@code position} records. */
  record Snapshot(Requested of, int task, int position) implements Fact {}

  /** A snapshot is in the store. */
  record Uploaded(Snapshot snapshot) implements Fact {}

  /** An agent has sent an ack. */
  record Acked(SnapshotId id, SnapshotHandle handle) implements Fact {}

  /** The agent's process has been replaced. */
  record AgentRestarted() implements Fact {}

  /** A fact that decides what the store may hold. */
  sealed interface OfStore extends Fact {}

  /** A leader may write the metadata of a checkpoint, and report that. */
  record Committing(CheckpointId id, String directory, ByteString metadata) implements OfStore {}

  /** The tasks of a checkpoint store their acks, with this head. */
  record StoresAcks(CheckpointId id, AckRecord.Head head) implements Fact {}

  /** A task may have written its ack into a segment. */
  record AckStored(CheckpointId id, String segment, ByteString record) implements OfStore {}

  /** A checkpoint has completed without a file, so its acks were durable. */
  record InSegments(CheckpointId id) implements OfStore {}

  /** A checkpoint has completed, so its metadata was durable, and a leader may publish it. */
  record Completed(CheckpointId id) implements OfStore {}

  /** A leader may mark these checkpoints in the store as given up. */
  record Markable(GivenUp ids) implements OfStore {}

  /** A leader has done so. */
  record Marked(GivenUp ids) implements OfStore {}

  /** A leader has seen the newest completed checkpoint during an attempt, and may act on that. */
  record Newest(int attempt, CheckpointId id) implements Fact {}

  /** A leader may delete a segment. The checks assume that it has. */
  record Deletable(SegmentPath path) implements Fact {}

  /** A leader may delete the metadata of a checkpoint. The checks assume that it has. */
  record Discardable(CheckpointId id) implements OfStore {}

  /** The sink of an attempt has committed the transaction with the record at this position. */
  record Committed(int attempt, int position) implements Fact {}

  /** A user accepts that the records up to this position are committed again. */
  record Consent(int position) implements Fact {}

  /** A copy of the log exists. */
  record Backup(Log log) implements Fact {}

  /** Something outside Cairn has deleted a file. */
  record FileLost() implements Fact {}
}
