package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.ZipException;

/**
 * The current content of one log file, which may be compressed. A source that follows a log, as
 * {@code tail -F} does, uses this class to recognize each file by its content after a rotation has
 * renamed it. Only the task's thread may use this class.
 */
final class LogContent implements Closeable {
  private static final int BLOCK_BYTES = 1 << 16;

  private final ReopenedInput file;
  private final Optional<Compression> compression;

  /**
   * The file's first bytes. When the file is compared with a known one, these bytes are read last.
   * A match then also proves that the file was not truncated during the comparison.
   */
  private byte[] start = new byte[0];

  private LogContent(ReopenedInput file, Optional<Compression> compression) {
    this.file = file;
    this.compression = compression;
  }

  static LogContent open(InputFiles store, String name) throws IOException {
    ReopenedInput file = new ReopenedInput(() -> store.open(name));
    try {
      return new LogContent(file, Compression.of(file));
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** Returns whether the last read failed because of the store, so that the file may be intact. */
  boolean isAway() {
    return file.isAway();
  }

  /**
   * Returns the number of zero bytes that a truncation has left at the start of the file; see
   * {@link LeadingHole}.
   */
  long hole() throws IOException {
    if (!LeadingHole.begins(start())) {
      return 0;
    }
    try (InputStream raw = file.stream(0);
        InputStream in = isCompressed() ? compression.orElseThrow().decompress(raw) : raw) {
      long zeros = LeadingHole.lengthOf(in);
      return isCompressed() ? zeros : Math.min(zeros, length());
    } catch (EOFException | ZipException e) { // The damage is reported when the lines are read.
      return 0;
    }
  }

  /** Opens the records of a compressed file, skipping the given number of leading zero bytes. */
  <T> RecordFile<T> decompressed(long hole, ReadFormat<T> format) throws IOException {
    return hole == 0
        ? format.open(file)
        : CompressedFile.open(file, LeadingHole.without(hole, compression.orElseThrow()), format);
  }

  boolean isCompressed() {
    return compression.isPresent();
  }

  /**
   * Returns the length that the file had when it was opened. For a compressed file, this is the
   * compressed length.
   */
  long length() {
    return file.length();
  }

  BlobInput file() {
    return file;
  }

  /**
   * Returns a fingerprint of the compressed bytes, which is cheap because nothing is decompressed.
   */
  long compressedFingerprint() throws IOException {
    return isCompressed() ? Fingerprint.upTo(file, file.length()) : Fingerprint.UNKNOWN;
  }

  /** Returns the first bytes of the content, as many as a fingerprint covers. */
  byte[] start() throws IOException {
    if (start.length < Fingerprint.START_BYTES) {
      start = bytes(0, Fingerprint.START_BYTES);
    }
    return start;
  }

  /**
   * Returns the fingerprint of the bytes just before an offset, or {@link Fingerprint#UNKNOWN} if
   * the content is shorter than that offset.
   */
  long endAt(long offset) throws IOException {
    int count = (int) Math.min(offset, Fingerprint.END_BYTES);
    byte[] bytes = bytes(offset - count, count);
    return bytes.length < count ? Fingerprint.UNKNOWN : Fingerprint.of(bytes, 0, count);
  }

  /**
   * Reads bytes of the content. Returns fewer bytes than requested if it reaches the end of the
   * content.
   */
  private byte[] bytes(long from, int count) throws IOException {
    if (compression.isEmpty()) {
      byte[] bytes = new byte[(int) Math.max(0, Math.min(count, file.length() - from))];
      try {
        file.readFully(from, bytes, 0, bytes.length);
      } catch (EOFException e) { // The file has just been truncated.
        return new byte[0];
      }
      return bytes;
    }
    try (InputStream in = compression.get().decompress(file.stream(0))) {
      in.skipNBytes(from);
      return in.readNBytes(count);
    } catch (EOFException | ZipException e) { // The file is still being compressed.
      return new byte[0];
    }
  }

  /** Returns whether this file is the given known file, judging by the stored fingerprints. */
  boolean is(TailedFile known) throws IOException {
    if (isCompressed() && known.packed() != Fingerprint.UNKNOWN) {
      return compressedFingerprint() == known.packed();
    }
    if (known.packed() != Fingerprint.UNKNOWN && known.start() == LeadingHole.START) {
      return false; // The known start consists only of zeros, so a match would prove nothing.
    }
    if (!isCompressed() && known.read() != TailedFile.ALL && file.length() < known.read()) {
      return false;
    }
    boolean sameEnd =
        known.read() == TailedFile.ALL
            || known.end() == Fingerprint.UNKNOWN
            || endAt(known.read()) == known.end();
    byte[] begin = start();
    return sameEnd
        && begin.length >= known.startBytes()
        && Fingerprint.of(begin, 0, known.startBytes()) == known.start();
  }

  /** Returns whether another file begins with the whole content of this one. */
  boolean isBeginningOf(LogContent other) throws IOException {
    byte[] begin = start();
    byte[] others = other.start();
    return other.length() >= length()
        && others.length >= begin.length
        && Fingerprint.of(begin, 0, begin.length) == Fingerprint.of(others, 0, begin.length)
        && endAt(length()) == other.endAt(length());
  }

  /** Returns the offset after the last newline, or 0 if there is none. */
  long lastLineEnd() throws IOException {
    long end = file.length();
    while (end > 0) {
      int count = (int) Math.min(end, BLOCK_BYTES);
      byte[] block = bytes(end - count, count);
      for (int i = block.length - 1; i >= 0; i--) {
        if (block[i] == '\n') {
          return end - count + i + 1;
        }
      }
      end -= count;
    }
    return 0;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
