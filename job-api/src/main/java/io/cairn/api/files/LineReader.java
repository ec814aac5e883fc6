package io.cairn.api.files;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines of UTF-8 text from a stream, and tracks the byte offset at which each begins. Lines
 * end with LF or CRLF, and the last line needs no terminator. This class is not thread-safe.
 */
final class LineReader implements Closeable {

  /**
   * The maximum length of a line. A longer line is probably not text, and is treated as a bad
   * record.
   */
  static final int MAX_LINE_BYTES = 1 << 20;

  private static final int BUFFER_BYTES = 64 << 10;

  private static final char REPLACEMENT = '\uFFFD';

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final ByteArrayOutputStream carried = new ByteArrayOutputStream();
  private int next;
  private int limit;
  private long position;

  /**
   * Creates a reader.
   *
   * @param in a stream that begins at {@code position} in the file. It is closed with this reader.
   */
  LineReader(InputStream in, long position) {
    this.in = in;
    this.position = position;
  }

  /** Returns the byte offset at which the next line begins. */
  long position() {
    return position;
  }

  /**
   * Returns the next line without its terminator, or null at the end of the file. After either of
   * the exceptions below, the following line can still be read.
   *
   * @throws CharacterCodingException if the line is not valid UTF-8
   * @throws BrokenRecordException if the line is longer than {@value #MAX_LINE_BYTES} bytes
   */
  @Nullable String readLine() throws IOException, BrokenRecordException {
    carried.reset();
    long from = position;
    while (true) {
      if (next == limit && !fill()) {
        return position == from ? null : text(carried.toByteArray(), 0, carried.size());
      }
      int end = indexOfLineEnd();
      int length = end - next;
      if (carried.size() + length > MAX_LINE_BYTES) {
        var unused = skipLine();
        throw new BrokenRecordException("the line is longer than " + MAX_LINE_BYTES + " bytes");
      }
      if (end < limit) {
        int begin = next;
        position += length + 1L;
        next = end + 1;
        return carried.size() == 0 ? text(buffer, begin, length) : joined(begin, length);
      }
      position += length;
      carried.write(buffer, next, length);
      next = limit;
    }
  }

  /** Skips a line without decoding it. Returns false at the end of the file. */
  boolean skipLine() throws IOException {
    long from = position;
    while (next < limit || fill()) {
      int end = indexOfLineEnd();
      int after = Math.min(end + 1, limit);
      position += after - next;
      next = after;
      if (end < limit) {
        break;
      }
    }
    return position > from;
  }

  private String joined(int begin, int length) throws CharacterCodingException {
    carried.write(buffer, begin, length);
    return text(carried.toByteArray(), 0, carried.size());
  }

  private static String text(byte[] bytes, int from, int length) throws CharacterCodingException {
    boolean carriageReturn = length > 0 && bytes[from + length - 1] == '\r';
    int end = carriageReturn ? length - 1 : length;
    String text = new String(bytes, from, end, StandardCharsets.UTF_8);
    if (text.indexOf(REPLACEMENT) < 0) {
      return text;
    }
    // The replacement character either marks invalid UTF-8 or is really in the file. Decode again
    // with a strict decoder, which throws if the bytes are invalid.
    return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, from, end)).toString();
  }

  private int indexOfLineEnd() {
    int end = next;
    while (end < limit && buffer[end] != '\n') {
      end++;
    }
    return end;
  }

  private boolean fill() throws IOException {
    int read = in.read(buffer, 0, buffer.length);
    next = 0;
    limit = Math.max(0, read);
    return read > 0;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
