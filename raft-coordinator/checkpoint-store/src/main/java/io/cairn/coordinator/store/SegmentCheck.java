package io.cairn.coordinator.store;

import io.cairn.storage.blob.BlobInput;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Verifies a segment file against the checksums that it contains. A segment holds snapshot data of
 * tasks. It consists of a magic number, a series of entries that each have a checksum, and a
 * footer. See "Segments" in docs/internals/formats.md. This class knows only the framing of a
 * segment, and not the meaning of its content.
 */
public final class SegmentCheck {
  private static final byte[] MAGIC = "CRNSEG01".getBytes(StandardCharsets.US_ASCII);

  /**
   * A segment with this magic may end anywhere, because it is still open or its writer has failed.
   */
  private static final byte[] OPEN_MAGIC = "CRNSEG02".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] END = "CRNSEGND".getBytes(StandardCharsets.US_ASCII);

  /**
   * The first byte of the footer. Each entry starts with a byte that gives its kind. If this value
   * is found where the next entry would start, there are no more entries.
   */
  private static final byte FOOTER = 'C';

  private static final byte[] REST_OF_FOOTER_MAGIC = "RNFOOT1".getBytes(StandardCharsets.US_ASCII);

  /**
   * The maximum size of a valid entry. An entry with snapshot data has at most 1 MiB. An entry with
   * a snapshot's index can be larger, but stays below this limit even if it lists 100,000 files.
   */
  private static final int MAX_ENTRY_BYTES = 64 << 20;

  private static final int BUFFER_BYTES = 1 << 16;

  private SegmentCheck() {}

  /**
   * Reads the whole segment, and returns whether it is intact.
   *
   * @throws IOException if it cannot be read, which does not mean that it is damaged
   */
  public static boolean isSound(BlobInput file) throws IOException {
    boolean hasTrailer = hasTrailer(file);
    if (!hasTrailer && !has(file, 0, OPEN_MAGIC)) {
      return false;
    }
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(file.stream(0), BUFFER_BYTES))) {
      byte[] magic = in.readNBytes(MAGIC.length);
      return (Arrays.equals(magic, MAGIC) || Arrays.equals(magic, OPEN_MAGIC)) && areSound(in);
    } catch (EOFException e) {
      return !hasTrailer;
    }
  }

  /**
   * Reads only the last bytes of the segment, and returns whether they are the end of a segment.
   *
   * @throws IOException if it cannot be read, which does not mean that it is damaged
   */
  public static boolean hasEnd(BlobInput file) throws IOException {
    return hasTrailer(file) || has(file, 0, OPEN_MAGIC);
  }

  /** Returns whether the segment's writer has finished it, and nothing is cut off. */
  static boolean hasTrailer(BlobInput file) throws IOException {
    return has(file, file.length() - END.length, END);
  }

  private static boolean has(BlobInput file, long position, byte[] magic) throws IOException {
    if (file.length() < MAGIC.length + END.length) {
      return false;
    }
    byte[] found = new byte[magic.length];
    file.readFully(position, found, 0, found.length);
    return Arrays.equals(found, magic);
  }

  private static boolean areSound(DataInputStream entries) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    while (true) {
      byte kind = entries.readByte();
      if (kind == FOOTER) {
        // A damaged kind may look like the footer's first byte, and would hide all later entries.
        byte[] rest = new byte[REST_OF_FOOTER_MAGIC.length];
        entries.readFully(rest);
        return Arrays.equals(rest, REST_OF_FOOTER_MAGIC);
      }
      int left = entries.readInt();
      int checksum = entries.readInt();
      if (left < 0 || left > MAX_ENTRY_BYTES) {
        return false;
      }
      CRC32C actual = new CRC32C();
      while (left > 0) {
        int read = entries.read(buffer, 0, Math.min(left, buffer.length));
        if (read < 0) {
          throw new EOFException();
        }
        actual.update(buffer, 0, read);
        left -= read;
      }
      if ((int) actual.getValue() != checksum) {
        return false;
      }
    }
  }
}
