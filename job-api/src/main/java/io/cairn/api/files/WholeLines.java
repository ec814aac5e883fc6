package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The next lines of a file that grows, as if it ended with them. They are in memory, and were taken
 * before it was seen to begin as it did: what is cut off later does no harm. Of the task's thread.
 */
final class WholeLines implements BlobInput {
  /** So much is read at once, if there are that many lines. */
  private static final int MOST_BYTES = 1 << 20;

  /** A longer line is surely none. */
  private static final int MAX_LINE_BYTES = 16 << 20;

  private final LogContent content;

  /** Where the bytes in memory begin: a bit before the lines, for the next fingerprint. */
  private final long from;

  private final byte[] octets;
  private final long end;

  /** Whether it is one line that is too long, of which only the end is in memory. */
  private final boolean tooLong;

  private WholeLines(LogContent content, long from, byte[] octets, long end, boolean tooLong) {
    this.content = content;
    this.from = from;
    this.octets = octets;
    this.end = end;
    this.tooLong = tooLong;
  }

  /**
   * Reads them.
   *
   * @param begin where the next line begins
   * @param closed whether the last line needs no end
   * @return null if this is not the file that is known, or not any more
   */
  static @Nullable WholeLines after(
      TailedFile known, long begin, LogContent content, boolean closed) throws IOException {
    int before = (int) Math.min(begin, Fingerprint.END_BYTES);
    long from = begin - before;
    long left = content.length() - begin;
    if (left < 0) {
      return null;
    }
    for (int most = MOST_BYTES; ; most *= 4) {
      byte[] octets = new byte[before + (int) Math.min(left, most)];
      try {
        content.file().readFully(from, octets, 0, octets.length);
      } catch (EOFException e) { // cut off since it was opened
        return null;
      }
      int end = octets.length;
      while (end > before && octets[end - 1] != '\n') {
        end--;
      }
      if (end > before || left <= most) {
        long to = end > before || !closed ? from + end : from + octets.length;
        return content.is(known) ? new WholeLines(content, from, octets, to, false) : null;
      }
      if (most >= MAX_LINE_BYTES) {
        return longLine(known, begin, content, closed);
      }
    }
  }

  /** Finds the end of a line that is too long; nothing is next as long as it has none. */
  private static @Nullable WholeLines longLine(
      TailedFile known, long begin, LogContent content, boolean closed) throws IOException {
    byte[] block = new byte[MOST_BYTES];
    long end = -1;
    try {
      for (long at = begin + MAX_LINE_BYTES; end < 0 && at < content.length(); at += MOST_BYTES) {
        int count = (int) Math.min(MOST_BYTES, content.length() - at);
        content.file().readFully(at, block, 0, count);
        for (int i = 0; i < count && end < 0; i++) {
          end = block[i] == '\n' ? at + i + 1 : -1;
        }
      }
      end = end >= 0 ? end : closed ? content.length() : begin;
      byte[] last = new byte[(int) Math.min(end, Fingerprint.END_BYTES)];
      content.file().readFully(end - last.length, last, 0, last.length);
      return content.is(known) ? new WholeLines(content, end - last.length, last, end, true) : null;
    } catch (EOFException e) { // cut off since it was opened
      return null;
    }
  }

  boolean isTooLong() {
    return tooLong;
  }

  /** What is wrong with a line that {@linkplain #isTooLong is too long}. */
  static BrokenRecordException tooLong() {
    return new BrokenRecordException("it is longer than " + MAX_LINE_BYTES + " bytes");
  }

  /** How far the file is read once this is. */
  TailedFile readTo(TailedFile known, long octet) {
    int to = (int) (octet - from);
    int count = (int) Math.min(octet, Fingerprint.END_BYTES);
    return known.readTo(octet, Fingerprint.of(octets, to - count, count));
  }

  @Override
  public long length() {
    return end;
  }

  @Override
  public void readFully(long position, byte[] bytes, int offset, int count) throws IOException {
    try (InputStream in = stream(position)) {
      if (in.readNBytes(bytes, offset, count) < count) {
        throw new EOFException("it ends at byte " + end);
      }
    }
  }

  @Override
  public InputStream stream(long position) throws IOException {
    int skipped = (int) Math.max(0, Math.min(position, end) - from);
    InputStream lines = new ByteArrayInputStream(octets, skipped, (int) (end - from) - skipped);
    return position >= from ? lines : new SequenceInputStream(new Before(position), lines);
  }

  /** What is in the file before that. */
  private final class Before extends InputStream {
    private long position;

    Before(long position) {
      this.position = position;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
      int next = (int) Math.min(count, from - position);
      if (next <= 0) {
        return count == 0 ? 0 : -1;
      }
      content.file().readFully(position, bytes, offset, next);
      position += next;
      return next;
    }
  }

  @Override
  public void close() throws IOException {
    content.close();
  }
}
