package io.cairn.agent.snapshot;

import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SealedBytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records that one snapshot on this agent's disk is complete, so that it can be found after a
 * restart. The receipt is stored in a small file beside the snapshot's directory. The directory has
 * its own list of files, which says who wrote each file and gives its length and checksum. That
 * list is written before the receipt.
 *
 * <p>The receipt is written before the task reports that it has a local snapshot. Before the
 * checkpoint ack is sent, the receipt is rewritten to include the handle, which is the snapshot's
 * location in the blob store. {@link CompletedSnapshots} syncs it later.
 *
 * <p>A small snapshot has no directory. It is stored with its entry in a file of {@link
 * SmallSnapshots}.
 *
 * @param directory the directory of the snapshot's files, if it has any
 * @param handle the handle of the uploaded snapshot, or empty until the snapshot is durable in the
 *     blob store
 * @param small the location of a small snapshot, or null if the snapshot is in its directory
 */
public record Receipt(
    SnapshotId id,
    Path directory,
    Optional<SnapshotHandle> handle,
    SmallSnapshots.@Nullable Place small) {

  private static final String MAGIC = "CRNJRNL1";

  /**
   * The maximum size of a handle. A handle holds either the state itself, if that is at most 1 KiB,
   * or the names of up to a few thousand uploaded files.
   */
  private static final int MAX_HANDLE_BYTES = 1 << 20;

  /** Creates the receipt for a snapshot that is in a directory. */
  Receipt(SnapshotId id, Path directory, Optional<SnapshotHandle> handle) {
    this(id, directory, handle, null);
  }

  /** Returns a copy of this entry with the handle of the uploaded snapshot. */
  Receipt uploaded(SnapshotHandle as) {
    return new Receipt(id, directory, Optional.of(as), small);
  }

  /**
   * Reads an entry from its file.
   *
   * @param directory the directory of the snapshot that the receipt describes
   * @throws io.cairn.storage.snapshot.CorruptSnapshotException if the file is damaged
   */
  static Receipt read(Path file, Path directory) throws IOException {
    SealedBytes.Origin origin = new SealedBytes.Origin(file.toString(), 0, "");
    return SealedBytes.unseal(
        MAGIC, Files.readAllBytes(file), origin, in -> readBody(in, directory));
  }

  /** Returns the content of this entry's file. */
  byte[] seal() {
    return SealedBytes.seal(MAGIC, this::writeBody);
  }

  /** Reads the snapshot: its list of files, or the whole content of a small snapshot. */
  LocalSnapshot snapshot() throws IOException {
    return small == null
        ? LocalSnapshot.readList(directory)
        : LocalSnapshot.inMemory(directory, small.read());
  }

  private void writeBody(DataOutputStream out) throws IOException {
    out.writeLong(id.jobId());
    out.writeLong(id.attempt());
    out.writeLong(id.checkpointId());
    out.writeInt(id.task());
    byte[] bytes = handle.map(SnapshotHandle::toByteArray).orElseGet(() -> new byte[0]);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static Receipt readBody(DataInputStream in, Path directory) throws IOException {
    SnapshotId id = new SnapshotId(in.readLong(), in.readLong(), in.readLong(), in.readInt());
    int length = in.readInt();
    if (length < 0 || length > MAX_HANDLE_BYTES) {
      throw new IOException("a snapshot handle has the invalid length " + length);
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new IOException(
          "a snapshot handle has only " + bytes.length + " bytes instead of " + length);
    }
    return new Receipt(
        id,
        directory,
        length == 0 ? Optional.empty() : Optional.of(SnapshotHandle.parseFrom(bytes)));
  }
}
