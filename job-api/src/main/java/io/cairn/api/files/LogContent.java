package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.ZipException;

/** What is in a file of a log now, packed or not. Of the task's thread. */
final class LogContent implements Closeable {
  private static final int BLOCK_BYTES = 1 << 16;

  private final ReopenedInput file;
  private final Optional<Compression> packed;

  /** The first bytes, taken last: if they are the same, nothing was cut off before. */
  private byte[] start = new byte[0];

  private LogContent(ReopenedInput file, Optional<Compression> packed) {
    this.file = file;
    this.packed = packed;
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

  /** Whether the store has failed at the last read, though the file may be well. */
  boolean isAway() {
    return file.isAway();
  }

  /** The length of its {@link LeadingHole}; 0 without one. */
  long hole() throws IOException {
    if (!LeadingHole.begins(start())) {
      return 0;
    }
    try (InputStream raw = file.stream(0);
        InputStream in = isPacked() ? packed.orElseThrow().decompress(raw) : raw) {
      long zeros = LeadingHole.lengthOf(in);
      return isPacked() ? zeros : Math.min(zeros, length());
    } catch (EOFException | ZipException e) { // whoever reads its lines is told of the damage
      return 0;
    }
  }

  /** The records of a packed file, behind a hole of this length. */
  <T> RecordFile<T> unpacked(long hole, ReadFormat<T> format) throws IOException {
    return hole == 0
        ? format.open(file)
        : CompressedFile.open(file, LeadingHole.without(hole, packed.orElseThrow()), format);
  }

  boolean isPacked() {
    return packed.isPresent();
  }

  /** When it was opened; of a packed file, that of what packs it. */
  long length() {
    return file.length();
  }

  BlobInput file() {
    return file;
  }

  /** That of the packed file, by which it is known without being unpacked. */
  long packedPrint() throws IOException {
    return isPacked() ? Fingerprint.upTo(file, file.length()) : Fingerprint.UNKNOWN;
  }

  /** The first bytes, as many as a fingerprint takes. */
  byte[] start() throws IOException {
    if (start.length < Fingerprint.START_BYTES) {
      start = bytes(0, Fingerprint.START_BYTES);
    }
    return start;
  }

  /** Fingerprint of the last bytes before this one; unknown if there are not so many. */
  long endAt(long octet) throws IOException {
    int count = (int) Math.min(octet, Fingerprint.END_BYTES);
    byte[] bytes = bytes(octet - count, count);
    return bytes.length < count ? Fingerprint.UNKNOWN : Fingerprint.of(bytes, 0, count);
  }

  /** Fewer than asked for, where it ends. */
  private byte[] bytes(long from, int count) throws IOException {
    if (packed.isEmpty()) {
      byte[] bytes = new byte[(int) Math.max(0, Math.min(count, file.length() - from))];
      try {
        file.readFully(from, bytes, 0, bytes.length);
      } catch (EOFException e) { // it was cut off just now
        return new byte[0];
      }
      return bytes;
    }
    try (InputStream in = packed.get().decompress(file.stream(0))) {
      in.skipNBytes(from);
      return in.readNBytes(count);
    } catch (EOFException | ZipException e) { // whoever packs it has not done so yet
      return new byte[0];
    }
  }

  /** Whether this is the file that was read so far. */
  boolean is(TailedFile known) throws IOException {
    if (isPacked() && known.packed() != Fingerprint.UNKNOWN) {
      return packedPrint() == known.packed();
    }
    if (known.packed() != Fingerprint.UNKNOWN && known.start() == LeadingHole.START) {
      return false; // Nothing but zeros could be compared.
    }
    if (!isPacked() && known.read() != TailedFile.ALL && file.length() < known.read()) {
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

  /** Whether another file begins with all that is in this one. */
  boolean isBeginningOf(LogContent other) throws IOException {
    byte[] begin = start();
    byte[] others = other.start();
    return other.length() >= length()
        && others.length >= begin.length
        && Fingerprint.of(begin, 0, begin.length) == Fingerprint.of(others, 0, begin.length)
        && endAt(length()) == other.endAt(length());
  }

  /** Where the last line ends; 0 if none does. */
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
