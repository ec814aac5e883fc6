package io.cairn.api.files;

import io.cairn.encoding.format.NewerFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A part of a file that one instance of a {@link FileSource} has still to read: the records that
 * begin in {@code [from, to)}. Neither end need be where a record begins: it belongs to the part in
 * which its first byte is. Its bytes live in checkpoints.
 *
 * @param pass how often the part has been read to its end
 * @param at the records that begin before this byte have been read in this pass
 * @param index so many that begin at this byte, too
 * @param from where the part begins
 * @param to records that begin here or later belong to other parts
 * @param fileLength of the file when it was first opened
 * @param print the {@link Fingerprint} of so much of it; unknown after an older release
 * @param file its name in the directory that is read; empty if only one file is read
 */
record FileSplit(
    long pass, long at, long index, long from, long to, long fileLength, long print, String file)
    implements Comparable<FileSplit> {

  /** As written for all whose index is 0. */
  private static final byte WITHOUT_INDEX = 2;

  /** As written for all of an only file. */
  private static final byte WITHOUT_NAME = 3;

  /** As written without a fingerprint. */
  private static final byte WITHOUT_PRINT = 4;

  /** The format level from which every agent reads fingerprints. */
  private static final int LEVEL_OF_PRINTS = 6;

  private static final byte VERSION = 5;
  private static final int BYTES = 1 + 5 * Long.BYTES;

  FileSplit(long pass, long at, long from, long to, long fileLength) {
    this(pass, at, 0, from, to, fileLength, Fingerprint.UNKNOWN, "");
  }

  /** A part of which nothing was read. */
  static FileSplit fresh(long from, long to, long fileLength) {
    return new FileSplit(0, from, from, to, fileLength);
  }

  /** A file of a directory, of which nothing was read. */
  static FileSplit whole(String file, long length) {
    return new FileSplit(0, 0, 0, 0, length, length, Fingerprint.OF_NOTHING, file);
  }

  /** The same, of a file that is known again by this. */
  FileSplit withPrint(long taken) {
    return new FileSplit(pass, at, index, from, to, fileLength, taken, file);
  }

  /** As much of it as all agents of a cluster can read. */
  FileSplit ofLevel(int formatLevel) {
    return formatLevel < LEVEL_OF_PRINTS ? withPrint(Fingerprint.UNKNOWN) : this;
  }

  private byte version() {
    if (print != Fingerprint.UNKNOWN) {
      return VERSION;
    }
    if (file.isEmpty()) {
      return index == 0 ? WITHOUT_INDEX : WITHOUT_NAME;
    }
    return WITHOUT_PRINT;
  }

  byte[] encode() {
    byte[] name = file.getBytes(StandardCharsets.UTF_8);
    byte version = version();
    ByteBuffer out = ByteBuffer.allocate(headOf(version) + name.length).put(version);
    out.putLong(pass).putLong(at).putLong(from).putLong(to).putLong(fileLength);
    if (version > WITHOUT_INDEX) {
      out.putLong(index);
    }
    if (version > WITHOUT_PRINT) {
      out.putLong(print);
    }
    return out.put(name).array();
  }

  /** How many bytes there are before the name. */
  private static int headOf(byte version) {
    int index = version > WITHOUT_INDEX ? Long.BYTES : 0;
    int print = version > WITHOUT_PRINT ? Long.BYTES : 0;
    return BYTES + index + print;
  }

  static FileSplit decode(byte[] bytes) {
    byte version = bytes.length == 0 ? 0 : bytes[0];
    if (version > VERSION) {
      throw new IllegalArgumentException(
          "the position of a file source "
              + NewerFormat.of(VERSION, version).orElse("is of version " + version));
    }
    int name = bytes.length - headOf(version);
    if (version < WITHOUT_INDEX || name < 0 || (version <= WITHOUT_NAME && name > 0)) {
      throw new IllegalArgumentException(
          "not a part of a file source: " + bytes.length + " bytes of version " + version);
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
    long pass = in.getLong();
    long at = in.getLong();
    long from = in.getLong();
    long to = in.getLong();
    long fileLength = in.getLong();
    long index = version > WITHOUT_INDEX ? in.getLong() : 0;
    long print = version > WITHOUT_PRINT ? in.getLong() : Fingerprint.UNKNOWN;
    String file = new String(bytes, bytes.length - name, name, StandardCharsets.UTF_8);
    FileSplit split = new FileSplit(pass, at, index, from, to, fileLength, print, file);
    if (pass < 0 || from < 0 || at < 0 || to < from || index < 0 || version != split.version()) {
      throw new IllegalArgumentException("not a part of a file source: " + split);
    }
    return split;
  }

  FileSplit readTo(long octet, long next) {
    return new FileSplit(pass, octet, next, from, to, fileLength, print, file);
  }

  /** Whether its place is one that a reader has reached, not only where the part begins. */
  boolean begun() {
    return at > from || index > 0;
  }

  /** Its next pass from the beginning. */
  FileSplit nextPass() {
    return new FileSplit(pass + 1, from, 0, from, to, fileLength, print, file);
  }

  /** Bytes that are left of this pass. */
  long left() {
    return Math.max(0, to - at);
  }

  /** What begins before a byte within it. */
  FileSplit head(long end) {
    FileSplit head =
        new FileSplit(pass, Math.min(at, end), index, from, end, fileLength, print, file);
    return at >= end ? head.nextPass() : head;
  }

  /** What begins at a byte within it, or after. */
  FileSplit tail(long begin) {
    return new FileSplit(
        pass, Math.max(at, begin), at >= begin ? index : 0, begin, to, fileLength, print, file);
  }

  /** In the order in which one instance would read them: by pass, by name, then as in the file. */
  @Override
  public int compareTo(FileSplit other) {
    int order = Long.compare(pass, other.pass);
    order = order == 0 ? file.compareTo(other.file) : order;
    return order == 0 ? Long.compare(from, other.from) : order;
  }
}
