package io.cairn.coordinator.store;

import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.blob.OpenFile;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * What a leader knew of a job's checkpoints when it appended to its {@linkplain Journals journal},
 * or the sum of many such records. Only facts that never change again are recorded: a checkpoint
 * has this metadata, has completed, or has ended. Records can therefore be added up in any order,
 * and a late one from a former leader cannot bring a checkpoint back. This class is immutable.
 *
 * @param last the highest id that had been given out. Each id up to it that is not in {@code alive}
 *     has ended.
 * @param alive the checkpoints that were unfinished or retained, without savepoints
 */
record JournalRecord(long last, SortedMap<Long, Entry> alive) {
  static final JournalRecord EMPTY = new JournalRecord(0, new TreeMap<>());

  private static final String MAGIC = "CRNJRNL1";
  private static final int HEADER_BYTES = MAGIC.length() + 2 * Integer.BYTES;

  /** One checkpoint. Its metadata is empty unless this record has it. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Entry(boolean completed, byte[] metadata) {
    boolean hasMetadata() {
      return metadata.length > 0;
    }
  }

  JournalRecord plus(JournalRecord other) {
    SortedMap<Long, Entry> both = new TreeMap<>(alive);
    other.alive.forEach(
        (id, entry) ->
            both.merge(
                id,
                entry,
                (one, two) ->
                    new Entry(
                        one.completed() || two.completed(),
                        (one.hasMetadata() ? one : two).metadata())));
    both.keySet().removeIf(id -> hasEnded(id) || other.hasEnded(id));
    return new JournalRecord(Math.max(last, other.last), both);
  }

  private boolean hasEnded(long id) {
    return id <= last && !alive.containsKey(id);
  }

  /**
   * Adds up the records of a file. A last record that is cut off was never synced, and does not
   * count.
   *
   * @throws IOException if a record is damaged. To skip it could repeat output unnoticed.
   */
  static JournalRecord decode(byte[] file) throws IOException {
    JournalRecord sum = EMPTY;
    for (int at = 0; file.length - at >= HEADER_BYTES; ) {
      byte[] magic = Arrays.copyOfRange(file, at, at + MAGIC.length());
      if (!new String(magic, StandardCharsets.US_ASCII).equals(MAGIC)) {
        throw damaged(at, NewerFormat.of(MAGIC, magic).orElse("should begin with " + MAGIC));
      }
      ByteBuffer header = ByteBuffer.wrap(file, at + MAGIC.length(), 2 * Integer.BYTES);
      int length = header.getInt();
      int body = at + HEADER_BYTES;
      if (length > file.length - body) {
        break;
      }
      if (length < 0 || header.getInt() != checksum(file, body, length)) {
        throw damaged(at, "has a wrong checksum");
      }
      sum = sum.plus(read(ByteBuffer.wrap(file, body, length), at));
      at = body + length + OpenFile.paddingAfter(body + length);
    }
    return sum;
  }

  private static JournalRecord read(ByteBuffer in, int at) throws IOException {
    try {
      long last = in.getLong();
      SortedMap<Long, Entry> alive = new TreeMap<>();
      while (in.hasRemaining()) {
        long id = in.getLong();
        boolean completed = in.get() == 1;
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
          throw damaged(at, "has metadata of " + length + " bytes");
        }
        byte[] metadata = new byte[length];
        in.get(metadata);
        alive.put(id, new Entry(completed, metadata));
      }
      return new JournalRecord(last, alive);
    } catch (BufferUnderflowException e) {
      throw new IOException("the record at " + at + " is too short", e);
    }
  }

  private static IOException damaged(int at, String problem) {
    return new IOException("the record at " + at + " " + problem);
  }

  private static int checksum(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
