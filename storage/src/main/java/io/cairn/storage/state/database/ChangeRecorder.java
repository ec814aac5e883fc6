package io.cairn.storage.state.database;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies what a database is given between two barriers into a {@link ChangelogFile}. While it is
 * not recording, it only counts the bytes. Only the task thread that owns the store may use this
 * class.
 *
 * <p>A recording is given up if it gets too large, if the disk fails, or if a column family is
 * created or dropped. It also counts only if it has as many writes as RocksDB's sequence number has
 * grown by. So a write that bypasses this class, as those of schemas do, costs a flush and is never
 * lost.
 */
public final class ChangeRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);

  private final CRC32C crc = new CRC32C();

  /** The file of the recording, or null if there is none. Its first write creates it. */
  private @Nullable Path file;

  private @Nullable DataOutputStream out;
  private long maxBytes;
  private long sequence;
  private long bytes;
  private int rangeDeletions;

  /** A complete recording. Its length is 0 if there were no changes, and it then has no file. */
  public record Recording(long length, int crc32c, int rangeDeletions) {}

  /** Begins an interval in which the bytes are only counted. */
  public void count() {
    giveUp();
    bytes = 0;
    rangeDeletions = 0;
  }

  /** Begins an interval that is recorded. {@code from} is RocksDB's sequence number. */
  public void record(Path into, long from, long mostBytes) {
    count();
    file = into;
    sequence = from;
    maxBytes = mostBytes;
  }

  /** Returns the size of the changes in this interval. */
  public long bytes() {
    return bytes;
  }

  /** Takes a batch that RocksDB has applied. */
  void wrote(byte[] batch, int writes) {
    if (accepts(batch.length)) {
      append(batch, writes);
    }
  }

  /** Takes a single write that RocksDB has applied. */
  void wrote(ChangelogFile.Kind kind, int family, ByteBuffer key, ByteBuffer value) {
    rangeDeletions += kind == ChangelogFile.Kind.RANGE_DELETION ? 1 : 0;
    if (accepts((long) key.remaining() + value.remaining())) {
      append(ChangelogFile.batchOf(kind, family, copy(key), copy(value)), 1);
    }
  }

  private static byte[] copy(ByteBuffer from) {
    byte[] copy = new byte[from.remaining()];
    from.get(copy);
    return copy;
  }

  private boolean accepts(long more) {
    bytes += more;
    if (file != null && bytes > maxBytes) {
      giveUp();
    }
    return file != null;
  }

  private void append(byte[] batch, int writes) {
    try {
      if (out == null) {
        crc.reset();
        // Unlike a channel, this stream is not closed by an interrupt of the task.
        OutputStream plain = new FileOutputStream(Objects.requireNonNull(file).toFile());
        out = new DataOutputStream(new BufferedOutputStream(new CheckedOutputStream(plain, crc)));
        out.write(ChangelogFile.magic());
      }
      out.writeInt(batch.length);
      out.write(batch);
      sequence += writes;
    } catch (IOException e) {
      failed(e);
    }
  }

  /**
   * Ends the recording. The result is empty unless it has every write up to the sequence number.
   */
  public Optional<Recording> finish(long upTo) {
    if (file == null || sequence != upTo) {
      giveUp();
      return Optional.empty();
    }
    int length = 0;
    if (out != null) {
      try {
        out.close();
      } catch (IOException e) {
        failed(e);
        return Optional.empty();
      }
      length = out.size();
    }
    out = null;
    file = null;
    return Optional.of(new Recording(length, (int) crc.getValue(), rangeDeletions));
  }

  private void failed(IOException e) {
    LOG.debug("cannot write {}, so the next barrier flushes: {}", file, e.toString());
    giveUp();
  }

  /** Discards the recording, if there is one. */
  void giveUp() {
    if (out != null) {
      try {
        out.close();
      } catch (IOException e) {
        // The content is of no use anyway.
      }
      StateDirectories.tryToDelete(Objects.requireNonNull(file));
    }
    out = null;
    file = null;
  }
}
