package io.cairn.storage.snapshot;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Serializes a {@link SnapshotFile} as its name, writer, length, CRC32C and immutable flag. */
final class SnapshotFileCodec {

  /** The minimum serialized size: the name's length field plus the four other fields. */
  static final int MINIMUM_BYTES = 2 + 16 + 8 + 4 + 1;

  private SnapshotFileCodec() {}

  static void write(SnapshotFile file, DataOutputStream out) throws IOException {
    out.writeUTF(file.name());
    // Each call of the stream takes a lock, and a snapshot writes each of its files twice.
    out.write(
        ByteBuffer.allocate(MINIMUM_BYTES - Short.BYTES)
            .putLong(file.writer().getMostSignificantBits())
            .putLong(file.writer().getLeastSignificantBits())
            .putLong(file.length())
            .putInt(file.crc32c())
            .put((byte) (file.immutable() ? 1 : 0))
            .array());
  }

  static SnapshotFile read(DataInputStream in) throws IOException {
    String name = in.readUTF();
    UUID writer = new UUID(in.readLong(), in.readLong());
    return new SnapshotFile(name, writer, in.readLong(), in.readInt(), in.readBoolean());
  }
}
