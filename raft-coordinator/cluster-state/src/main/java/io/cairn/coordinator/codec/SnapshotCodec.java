package io.cairn.coordinator.codec;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.encoding.format.NewerFormat;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Writes and reads the whole replicated state as a Raft snapshot. A snapshot consists of the magic
 * number {@code CRNSNAP1}, the {@link SnapshotRecords}, and a CRC32C of these two parts. The last
 * record holds the state's hash, which is verified after reading. The caller must buffer the
 * streams.
 */
public final class SnapshotCodec {
  private static final String MAGIC_TEXT = "CRNSNAP1";
  private static final byte[] MAGIC = MAGIC_TEXT.getBytes(StandardCharsets.US_ASCII);

  private SnapshotCodec() {}

  /** Writes the state, and leaves the stream open. */
  public static void write(ClusterState state, OutputStream stream) throws IOException {
    CheckedOutputStream out = new CheckedOutputStream(stream, new CRC32C());
    out.write(MAGIC);
    long records = new SnapshotWriter(out).write(state);
    SnapshotRecords.write(new SnapshotRecords.End(records, state.stateHash()), out);
    new DataOutputStream(stream).writeInt((int) out.getChecksum().getValue());
  }

  /**
   * Reads a state, and leaves the stream open.
   *
   * @throws io.cairn.encoding.format.NewerFormatException if a newer release has written the
   *     snapshot
   * @throws IOException if the snapshot is damaged or truncated; no part of it may then be used
   */
  public static ClusterState read(InputStream stream) throws IOException {
    CheckedInputStream in = new CheckedInputStream(stream, new CRC32C());
    byte[] magic = in.readNBytes(MAGIC.length);
    if (!Arrays.equals(magic, MAGIC)) {
      NewerFormat.refuse("the state", MAGIC_TEXT, magic);
      throw new IOException("not a snapshot of the cluster's state: the magic is missing");
    }
    SnapshotReader reader = new SnapshotReader();
    try {
      Object record = SnapshotRecords.read(in);
      long count = 0;
      while (!(record instanceof SnapshotRecords.End)) {
        reader.accept(record);
        record = SnapshotRecords.read(in);
        count++;
      }
      int crc = (int) in.getChecksum().getValue();
      if (new DataInputStream(stream).readInt() != crc) {
        throw new IOException("the snapshot is damaged: the checksum differs");
      }
      ClusterState state = reader.finish();
      if (!record.equals(new SnapshotRecords.End(count, state.stateHash()))) {
        throw new IOException("the snapshot is damaged: the state's hash differs");
      }
      return state;
    } catch (IllegalArgumentException e) {
      throw new IOException("the snapshot is invalid: " + e.getMessage(), e);
    }
  }
}
