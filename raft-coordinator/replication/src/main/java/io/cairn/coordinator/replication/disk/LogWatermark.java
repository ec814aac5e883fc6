package io.cairn.coordinator.replication.disk;

import io.cairn.encoding.format.NewerFormat;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Records the last index of the Raft log in a small separate file. The recorded value is called the
 * <em>mark</em>, and has nothing to do with event-time watermarks. A log that has lost its last
 * entries looks like a valid shorter log, so only a value that is stored outside the log can reveal
 * the loss.
 *
 * <p>The file has two slots in separate disk sectors. They are written alternately, so a torn write
 * leaves one of them intact. A slot holds {@code CRNMARK1}, a sequence number, the index and the
 * term (8 bytes each), and a CRC32C (4 bytes). The valid slot with the higher sequence number is
 * current.
 *
 * <p>The file is not synced after each append, because that would double the cost of appending. A
 * process crash does no harm, since the page cache survives it. After a power loss, however, the
 * mark may lag behind the log, and a loss of the entries beyond the mark would go unnoticed. The
 * mark is never ahead of the log, because it is {@linkplain #lower lowered} durably before the log
 * is truncated.
 *
 * <p>Only the thread that writes the log may use this class.
 */
final class LogWatermark implements AutoCloseable {
  /** The size of a slot, which is one disk sector. A slot is therefore written atomically. */
  static final int SLOT_BYTES = 512;

  private static final String MAGIC_TEXT = "CRNMARK1";
  private static final byte[] MAGIC = MAGIC_TEXT.getBytes(StandardCharsets.US_ASCII);
  private static final int CHECKED_BYTES = MAGIC.length + 3 * Long.BYTES;
  private static final int SLOTS = 2;

  private final RandomAccessFile file;
  private Mark current;

  private LogWatermark(RandomAccessFile file, Mark current) {
    this.file = file;
    this.current = current;
  }

  /**
   * The recorded end of the log.
   *
   * @param sequence a number that increases with each write
   * @param index the index of the last entry written, or 0 if no entry is recorded
   * @param term the term of that entry
   */
  record Mark(long sequence, long index, long term) {}

  /** Durably creates the file for an empty log. */
  static void create(Path path) throws IOException {
    byte[] slots = Arrays.copyOf(encode(new Mark(0, 0, 0)).array(), SLOTS * SLOT_BYTES);
    AtomicFiles.replace(path, slots);
  }

  /**
   * Opens an existing file.
   *
   * @throws DamageException if the file has the wrong length or neither slot is valid
   */
  static LogWatermark open(Path path) throws DamageException, IOException {
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    boolean opened = false;
    try {
      Mark newest = newest(file);
      if (newest == null) {
        refuseNewer(path, file);
        throw new DamageException("the file " + path + " (end of the log) is damaged");
      }
      opened = true;
      return new LogWatermark(file, newest);
    } finally {
      if (!opened) {
        file.close();
      }
    }
  }

  /** Returns the current mark. */
  Mark mark() {
    return current;
  }

  /** Records that the log now ends at this entry. The write is not synced. */
  void record(long index, long term) throws IOException {
    Mark next = new Mark(current.sequence() + 1, index, term);
    file.seek(next.sequence() % SLOTS * SLOT_BYTES);
    file.write(encode(next).array());
    current = next;
  }

  /**
   * Durably moves the mark back to an earlier entry. Call this method before the log is truncated.
   */
  void lower(long index, long term) throws IOException {
    record(index, term);
    file.getFD().sync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private static @Nullable Mark newest(RandomAccessFile file) throws IOException {
    byte[] bytes = new byte[SLOTS * SLOT_BYTES];
    if (file.length() != bytes.length) {
      return null;
    }
    file.seek(0);
    file.readFully(bytes);
    Mark newest = null;
    for (int start = 0; start < bytes.length; start += SLOT_BYTES) {
      Mark mark = decode(bytes, start);
      if (mark != null && (newest == null || mark.sequence() > newest.sequence())) {
        newest = mark;
      }
    }
    return newest;
  }

  /**
   * Throws an exception if both slots are in the format of a newer release. If only one slot looks
   * newer, that slot may simply be corrupt.
   */
  private static void refuseNewer(Path path, RandomAccessFile file) throws IOException {
    byte[] second = new byte[MAGIC.length];
    if (file.length() == SLOTS * SLOT_BYTES) {
      file.seek(SLOT_BYTES);
      file.readFully(second);
      if (NewerFormat.of(MAGIC_TEXT, second).isPresent()) {
        file.seek(0);
        file.readFully(second);
        NewerFormat.refuse("the file " + path + " (end of the log)", MAGIC_TEXT, second);
      }
    }
  }

  private static ByteBuffer encode(Mark mark) {
    ByteBuffer slot = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
    slot.put(MAGIC).putLong(mark.sequence()).putLong(mark.index()).putLong(mark.term());
    return slot.putInt(AtomicFiles.crc(slot.array(), 0, CHECKED_BYTES));
  }

  private static @Nullable Mark decode(byte[] bytes, int start) {
    ByteBuffer slot = ByteBuffer.wrap(bytes, start, CHECKED_BYTES + Integer.BYTES);
    byte[] magic = new byte[MAGIC.length];
    slot.get(magic);
    Mark mark = new Mark(slot.getLong(), slot.getLong(), slot.getLong());
    boolean whole = slot.getInt() == AtomicFiles.crc(bytes, start, CHECKED_BYTES);
    boolean possible =
        mark.sequence() >= 0
            && mark.sequence() < Long.MAX_VALUE
            && mark.index() >= 0
            && mark.term() >= 0;
    return whole && possible && Arrays.equals(magic, MAGIC) ? mark : null;
  }
}
