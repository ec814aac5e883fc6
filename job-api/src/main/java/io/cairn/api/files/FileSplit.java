package io.cairn.api.files;

import io.cairn.encoding.format.NewerFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A byte range of a file that a {@link FileSource} still has to read. It contains the records whose
 * first byte is in {@code [from, to)}, so neither end has to be a record boundary. A source may be
 * set to read its input several times, and each time is called a <em>pass</em>. Checkpoints store
 * splits as {@link #encode} writes them.
 *
 * @param pass how many times the split has been read to its end
 * @param at the offset before which all records have been read in this pass
 * @param index the {@link RecordReader#index} of the next record, which tells apart records that
 *     begin at the same offset
 * @param from the first byte offset of the split
 * @param to the first byte offset after the split
 * @param fileLength the file's length when it was first opened
 * @param fingerprint the {@link Fingerprint} of the file up to that length. It is unknown if an
 *     older release wrote the split.
 * @param file the file's name in the directory, or an empty string if the source reads one file
 */
record FileSplit(
    long pass,
    long at,
    long index,
    long from,
    long to,
    long fileLength,
    long fingerprint,
    String file)
    implements Comparable<FileSplit> {

  /**
   * The version of the encoding for a split that has no fingerprint, no file name and an index of
   * 0.
   */
  private static final byte WITHOUT_INDEX = 2;

  /**
   * The version of the encoding for a split that has an index, but no fingerprint and no file name.
   */
  private static final byte WITHOUT_NAME = 3;

  /** The version of the encoding for a split that has a file name, but no fingerprint. */
  private static final byte WITHOUT_FINGERPRINT = 4;

  private static final byte VERSION = 5;
  private static final int BYTES = 1 + 5 * Long.BYTES;

  FileSplit(long pass, long at, long from, long to, long fileLength) {
    this(pass, at, 0, from, to, fileLength, Fingerprint.UNKNOWN, "");
  }

  /** Returns an unread range for a source that reads a single file. */
  static FileSplit fresh(long from, long to, long fileLength) {
    return new FileSplit(0, from, from, to, fileLength);
  }

  /** Returns a whole, unread file of a directory. */
  static FileSplit whole(String file, long length) {
    return new FileSplit(0, 0, 0, 0, length, length, Fingerprint.OF_NOTHING, file);
  }

  /** Returns a copy with the given fingerprint. */
  FileSplit withFingerprint(long taken) {
    return new FileSplit(pass, at, index, from, to, fileLength, taken, file);
  }

  private byte version() {
    if (fingerprint != Fingerprint.UNKNOWN) {
      return VERSION;
    }
    if (file.isEmpty()) {
      return index == 0 ? WITHOUT_INDEX : WITHOUT_NAME;
    }
    return WITHOUT_FINGERPRINT;
  }

  byte[] encode() {
    byte[] name = file.getBytes(StandardCharsets.UTF_8);
    byte version = version();
    ByteBuffer out = ByteBuffer.allocate(headOf(version) + name.length).put(version);
    out.putLong(pass).putLong(at).putLong(from).putLong(to).putLong(fileLength);
    if (version > WITHOUT_INDEX) {
      out.putLong(index);
    }
    if (version > WITHOUT_FINGERPRINT) {
      out.putLong(fingerprint);
    }
    return out.put(name).array();
  }

  /** Returns the number of encoded bytes before the name. */
  private static int headOf(byte version) {
    int index = version > WITHOUT_INDEX ? Long.BYTES : 0;
    int fingerprint = version > WITHOUT_FINGERPRINT ? Long.BYTES : 0;
    return BYTES + index + fingerprint;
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
          "not a split of a file source: " + bytes.length + " bytes of version " + version);
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
    long pass = in.getLong();
    long at = in.getLong();
    long from = in.getLong();
    long to = in.getLong();
    long fileLength = in.getLong();
    long index = version > WITHOUT_INDEX ? in.getLong() : 0;
    long fingerprint = version > WITHOUT_FINGERPRINT ? in.getLong() : Fingerprint.UNKNOWN;
    String file = new String(bytes, bytes.length - name, name, StandardCharsets.UTF_8);
    FileSplit split = new FileSplit(pass, at, index, from, to, fileLength, fingerprint, file);
    boolean canonical = Arrays.equals(bytes, split.encode());
    if (pass < 0 || from < 0 || at < 0 || to < from || index < 0 || !canonical) {
      throw new IllegalArgumentException("not a split of a file source: " + split);
    }
    return split;
  }

  FileSplit readTo(long offset, long next) {
    return new FileSplit(pass, offset, next, from, to, fileLength, fingerprint, file);
  }

  /** Returns whether reading has begun, so that {@link #at} is known to be a record boundary. */
  boolean begun() {
    return at > from || index > 0;
  }

  /** Returns the split at the beginning of its next pass. */
  FileSplit nextPass() {
    return new FileSplit(pass + 1, from, 0, from, to, fileLength, fingerprint, file);
  }

  /** Returns the number of unread bytes in this pass. */
  long left() {
    return Math.max(0, to - at);
  }

  /** Returns the part of this split whose records begin before the given offset. */
  FileSplit head(long end) {
    FileSplit head =
        new FileSplit(pass, Math.min(at, end), index, from, end, fileLength, fingerprint, file);
    return at >= end ? head.nextPass() : head;
  }

  /** Returns the part of this split whose records begin at the given offset or later. */
  FileSplit tail(long begin) {
    return new FileSplit(
        pass,
        Math.max(at, begin),
        at >= begin ? index : 0,
        begin,
        to,
        fileLength,
        fingerprint,
        file);
  }

  /** Orders splits as one instance would read them: by pass, then by file name, then by offset. */
  @Override
  public int compareTo(FileSplit other) {
    int order = Long.compare(pass, other.pass);
    order = order == 0 ? file.compareTo(other.file) : order;
    return order == 0 ? Long.compare(from, other.from) : order;
  }
}
