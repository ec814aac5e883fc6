package io.cairn.agent.snapshot;

import io.cairn.agent.uploads.SnapshotId;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.SealedBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * One record in a file of {@link SmallSnapshots}: either a snapshot or a handle. A handle is the
 * location of an uploaded snapshot in the blob store. In the file, each record is preceded by its
 * length in 4 bytes.
 *
 * @param content the content of the snapshot's file {@code task-state}, or the handle as protobuf
 */
record SmallRecord(Kind kind, SnapshotId id, Bytes content) {

  private static final String MAGIC = "CRNSMAL1";

  /** The kinds of record, with the numbers that stand for them in the file. */
  enum Kind {
    SNAPSHOT(1),
    HANDLE(2);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    private static Kind of(int number) throws IOException {
      for (Kind kind : values()) {
        if (kind.number == number) {
          return kind;
        }
      }
      throw new IOException("unknown kind of record " + number);
    }
  }

  /** Returns the bytes of this record in the file, including the length. */
  byte[] encode() {
    byte[] sealed =
        SealedBytes.seal(
            MAGIC,
            out -> {
              out.writeByte(kind.number);
              out.writeLong(id.jobId());
              out.writeLong(id.attempt());
              out.writeLong(id.checkpointId());
              out.writeInt(id.task());
              out.writeInt(content.length());
              out.write(content.toByteArray());
            });
    return ByteBuffer.allocate(Integer.BYTES + sealed.length)
        .putInt(sealed.length)
        .put(sealed)
        .array();
  }

  /**
   * Decodes the bytes that {@link #encode} has returned.
   *
   * @param begin the record's offset in the file, for error messages
   * @throws io.cairn.storage.snapshot.CorruptSnapshotException if the record is damaged
   */
  static SmallRecord read(byte[] bytes, Path file, long begin) throws IOException {
    var origin = new SealedBytes.Origin(file.toString(), begin + Integer.BYTES, "");
    return SealedBytes.unseal(
        MAGIC,
        Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length),
        origin,
        in -> {
          Kind kind = Kind.of(in.readUnsignedByte());
          long job = in.readLong();
          long attempt = in.readLong();
          SnapshotId id = new SnapshotId(job, attempt, in.readLong(), in.readInt());
          byte[] content = new byte[SealedBytes.readCount(in, 1)];
          in.readFully(content);
          return new SmallRecord(kind, id, Bytes.copyOf(content));
        });
  }
}
