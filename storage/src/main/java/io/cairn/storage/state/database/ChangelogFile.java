package io.cairn.storage.state.database;

import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.SnapshotFile;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The format of one file of a {@link io.cairn.storage.state.changelog.Changelog}. The file is named
 * {@code db/FIRST-LAST.changes}, after the numbers of the intervals between barriers that it
 * covers. Intervals without changes have no number.
 *
 * <p>The file begins with {@value #MAGIC}. Write batches follow in the order in which RocksDB got
 * them, each after its length in four big-endian bytes. {@link WriteBuffer} describes a batch. The
 * snapshot's list of files has the checksum.
 */
public final class ChangelogFile {
  public static final String MAGIC = "CRNCHNG1";

  private static final int BATCH_HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final Pattern NAME =
      Pattern.compile("(?:.*/)?(\\d{1,18})-(\\d{1,18})" + Pattern.quote(SnapshotFile.CHANGELOG));

  private ChangelogFile() {}

  /** The kinds of write, with the tags that RocksDB gives them. */
  public enum Kind {
    DELETION(0x4),
    VALUE(0x5),
    /** The value is appended to the row's. */
    APPEND(0x6),
    /** The key is the first one that is deleted, and the value is the first one that is not. */
    RANGE_DELETION(0xe);

    private final int tag;

    Kind(int tag) {
      this.tag = tag;
    }

    private static Kind of(int tag) {
      for (Kind kind : values()) {
        if (kind.tag == tag) {
          return kind;
        }
      }
      throw new IllegalArgumentException("unknown kind of write " + tag);
    }
  }

  /** Receives the writes of a file, oldest first. */
  @FunctionalInterface
  public interface Visitor {
    /** Takes one write to the column family with the given id. It may keep the arrays. */
    void write(Kind kind, int family, byte[] key, byte[] value);
  }

  public static String name(long first, long last) {
    return StateDirectories.DATABASE + "/" + first + "-" + last + SnapshotFile.CHANGELOG;
  }

  public static byte[] magic() {
    return MAGIC.getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Returns the changelog files among some names, oldest first.
   *
   * @throws CorruptSnapshotException if a file between two others is missing
   */
  public static List<String> inOrder(Collection<String> names) throws CorruptSnapshotException {
    List<Matcher> files = new ArrayList<>();
    for (String name : names) {
      Matcher parts = NAME.matcher(name);
      if (parts.matches()) {
        files.add(parts);
      }
    }
    files.sort(Comparator.comparingLong(parts -> Long.parseLong(parts.group(1))));
    for (int i = 1; i < files.size(); i++) {
      Matcher before = files.get(i - 1);
      if (Long.parseLong(files.get(i).group(1)) != Long.parseLong(before.group(2)) + 1) {
        throw new CorruptSnapshotException(
            files.get(i).group(), 0, "", "does not continue " + before.group());
      }
    }
    return files.stream().map(Matcher::group).toList();
  }

  /** Returns the write batches in the content of the file with the given name. */
  public static List<byte[]> batches(String name, byte[] content) throws CorruptSnapshotException {
    int at = MAGIC.length();
    if (content.length < at || !Arrays.equals(content, 0, at, magic(), 0, at)) {
      throw new CorruptSnapshotException(
          name, 0, "", NewerFormat.of(MAGIC, content).orElse("does not begin with " + MAGIC));
    }
    List<byte[]> batches = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(content).position(at);
    while (in.hasRemaining()) {
      int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
      if (length < BATCH_HEADER_BYTES || length > in.remaining()) {
        throw new CorruptSnapshotException(name, in.position(), "", "a batch is cut off");
      }
      batches.add(take(in, length));
    }
    return batches;
  }

  /** Visits the writes in the content of the file with the given name. */
  public static void read(String name, byte[] content, Visitor visitor)
      throws CorruptSnapshotException {
    for (byte[] batch : batches(name, content)) {
      ByteBuffer in = ByteBuffer.wrap(batch).position(BATCH_HEADER_BYTES);
      try {
        while (in.hasRemaining()) {
          Kind kind = Kind.of(in.get());
          int family = number(in);
          byte[] key = take(in, number(in));
          visitor.write(kind, family, key, take(in, kind == Kind.DELETION ? 0 : number(in)));
        }
      } catch (BufferUnderflowException | IllegalArgumentException e) {
        CorruptSnapshotException corrupt = new CorruptSnapshotException(name, 0, "", "batch: " + e);
        corrupt.initCause(e);
        throw corrupt;
      }
    }
  }

  /** Returns a batch that has one write. */
  static byte[] batchOf(Kind kind, int family, byte[] key, byte[] value) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byte[] header = new byte[BATCH_HEADER_BYTES];
    header[Long.BYTES] = 1;
    out.writeBytes(header);
    out.write(kind.tag);
    writeNumber(family, out);
    writeNumber(key.length, out);
    out.writeBytes(key);
    if (kind != Kind.DELETION) {
      writeNumber(value.length, out);
      out.writeBytes(value);
    }
    return out.toByteArray();
  }

  private static void writeNumber(int number, ByteArrayOutputStream out) {
    int rest = number;
    for (; rest > 0x7f; rest >>>= 7) {
      out.write(rest | 0x80);
    }
    out.write(rest);
  }

  private static int number(ByteBuffer in) {
    int number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      number |= (next & 0x7f) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  private static byte[] take(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) {
      throw new IllegalArgumentException("impossible length " + length);
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
