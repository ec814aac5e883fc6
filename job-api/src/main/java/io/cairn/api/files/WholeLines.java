package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A view of a growing log file that hides any incomplete last line. The view ends after the next
 * batch of complete lines. Only the task's thread may use this class.
 *
 * <p>The lines are copied into memory first. Only then is the file checked to be the expected one,
 * and not a new file with the same name. So the lines are known to come from the right file, and a
 * later truncation does not affect them.
 */
final class WholeLines implements BlobInput {
  /** The number of bytes that are loaded at once, unless a single line is longer. */
  private static final int MOST_BYTES = 1 << 20;

  /** The maximum length of a line. A longer line is treated as a bad record. */
  private static final int MAX_LINE_BYTES = 16 << 20;

  private final LogContent content;

  /**
   * The file offset at which the buffer begins. The buffer includes some bytes before the lines,
   * because each read position is stored with a fingerprint of the bytes just before it.
   */
  private final long from;

  private final byte[] buffer;
  private final long end;

  /**
   * Whether the view holds a single line that is too long. In that case, only the end of the line
   * is in memory.
   */
  private final boolean tooLong;

  private WholeLines(LogContent content, long from, byte[] buffer, long end, boolean tooLong) {
    this.content = content;
    this.from = from;
    this.buffer = buffer;
    this.end = end;
    this.tooLong = tooLong;
  }

  /**
   * Loads the next complete lines of a file.
   *
   * @param begin the offset at which the next line begins
   * @param closed whether the file is no longer written, so that its last line needs no newline
   * @return the lines, or null if the content does not belong to the known file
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
      byte[] buffer = new byte[before + (int) Math.min(left, most)];
      try {
        content.file().readFully(from, buffer, 0, buffer.length);
      } catch (EOFException e) { // The file has been truncated since it was opened.
        return null;
      }
      int end = buffer.length;
      while (end > before && buffer[end - 1] != '\n') {
        end--;
      }
      if (end > before || left <= most) {
        long to = end > before || !closed ? from + end : from + buffer.length;
        return content.is(known) ? new WholeLines(content, from, buffer, to, false) : null;
      }
      if (most >= MAX_LINE_BYTES) {
        return longLine(known, begin, content, closed);
      }
    }
  }

  /** Finds the end of a line that is too long. The result is empty until that line is complete. */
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
    } catch (EOFException e) { // The file has been truncated since it was opened.
      return null;
    }
  }

  boolean isTooLong() {
    return tooLong;
  }

  /** Returns the exception for a line that {@linkplain #isTooLong is too long}. */
  static BrokenRecordException tooLong() {
    return new BrokenRecordException("the line is longer than " + MAX_LINE_BYTES + " bytes");
  }

  /** Returns the file's position after reading up to an offset within these lines. */
  TailedFile readTo(TailedFile known, long offset) {
    int to = (int) (offset - from);
    int count = (int) Math.min(offset, Fingerprint.END_BYTES);
    return known.readTo(offset, Fingerprint.of(buffer, to - count, count));
  }

  @Override
  public long length() {
    return end;
  }

  @Override
  public void readFully(long position, byte[] bytes, int offset, int count) throws IOException {
    try (InputStream in = stream(position)) {
      if (in.readNBytes(bytes, offset, count) < count) {
        throw new EOFException("the loaded lines end at byte " + end);
      }
    }
  }

  @Override
  public InputStream stream(long position) throws IOException {
    int skipped = (int) Math.max(0, Math.min(position, end) - from);
    InputStream lines = new ByteArrayInputStream(buffer, skipped, (int) (end - from) - skipped);
    return position >= from ? lines : new SequenceInputStream(new Before(position), lines);
  }

  /**
   * Streams the bytes that precede the buffer, reading them from the file itself. A format such as
   * CSV needs them to read the file's header.
   */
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
