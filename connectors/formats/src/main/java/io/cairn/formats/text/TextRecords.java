package io.cairn.formats.text;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.storage.blob.BlobInput;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/**
 * Splits a text file into records, and tracks the byte offset of each. A record is one line, or
 * several lines if a quoted field contains line breaks. A record with unbalanced quotes cannot be
 * read, and is called broken. Only the first line of a broken record is skipped, so that the
 * records on the following lines are not lost. This class is not thread-safe.
 */
public final class TextRecords implements Closeable {

  /**
   * The maximum length of a record. A longer record counts as broken. This limits the memory that a
   * reader needs.
   */
  static final int MAX_BYTES = 16 << 20;

  public static final String STRAY_QUOTE =
      "a quote in it neither ends its field nor is doubled;"
          + " see Csv.backslashes() and withoutQuotes()";

  private static final int BUFFER_BYTES = 1 << 16;
  private static final char REPLACEMENT = '\uFFFD';

  private final BlobInput bytes;
  private final TextEncoding form;
  private final Syntax syntax;

  /**
   * For each byte value, whether that byte has no special meaning inside an unquoted field. Such
   * bytes make up most of a file, and are skipped in a fast loop.
   */
  private final boolean[] plain = new boolean[1 << Byte.SIZE];

  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final ByteArrayOutputStream carried = new ByteArrayOutputStream();
  private InputStream in;
  private int next;
  private int limit;
  private long position;

  /** Opens a reader at the offset {@code begin}, which must be the start of a record. */
  public TextRecords(BlobInput bytes, TextEncoding form, Syntax syntax, long begin)
      throws IOException {
    this.bytes = bytes;
    this.form = form;
    this.syntax = syntax;
    this.in = bytes.stream(begin);
    this.position = begin;
    for (int c = 0; c < plain.length; c++) {
      plain[c] = form.unit() == 1 && syntax.after(Syntax.BARE, (char) c) == Syntax.BARE;
    }
  }

  /** Returns the offset of the next record, or the length of the file after the last record. */
  public long position() {
    return position;
  }

  /** Returns whether the whole file has been read. If not, the next record may still be empty. */
  public boolean isAtEnd() {
    return position >= bytes.length();
  }

  /**
   * Returns the text of the next record, without its line ending.
   *
   * @throws EOFException if the whole file has been read
   */
  public String next() throws IOException, BrokenRecordException {
    long from = position;
    if (from >= bytes.length()) {
      throw new EOFException("it ends at byte " + from + ", too early");
    }
    carried.reset();
    int start = next;
    int state = Syntax.BEGIN;
    while (true) {
      if (next == limit) {
        carried.write(buffer, start, limit - start);
        if (carried.size() > MAX_BYTES) {
          throw tooLong(from);
        }
        start = 0;
        if (!fill()) {
          if (state == Syntax.QUOTED || state == Syntax.QUOTED_ESCAPED) {
            throw broken(from, "a quote in it is never closed");
          }
          position = from + carried.size();
          return text(carried.toByteArray(), 0, carried.size());
        }
      }
      state = syntax.after(state, form.at(buffer, next));
      next += form.unit();
      if (state == Syntax.END) {
        return ended(from, start);
      }
      while (state == Syntax.BARE && next < limit && plain[buffer[next] & 0xFF]) {
        next++;
      }
      if (state == Syntax.BROKEN) {
        throw broken(from, STRAY_QUOTE);
      }
    }
  }

  private String ended(long from, int start) throws IOException, BrokenRecordException {
    int length = next - form.unit() - start;
    if (carried.size() + length > MAX_BYTES) {
      throw tooLong(from);
    }
    position = from + carried.size() + length + form.unit();
    if (carried.size() == 0) {
      return text(buffer, start, length);
    }
    carried.write(buffer, start, length);
    return text(carried.toByteArray(), 0, carried.size());
  }

  private BrokenRecordException tooLong(long from) throws IOException {
    String quote = syntax.hasQuotes() ? "; perhaps a quote in it is never closed" : "";
    return broken(from, "it is longer than " + MAX_BYTES + " bytes" + quote);
  }

  /**
   * Skips the first line of the broken record that begins at {@code from}, and returns the
   * exception that reports the record.
   */
  private BrokenRecordException broken(long from, String why) throws IOException {
    in.close();
    in = bytes.stream(from);
    position = from;
    next = 0;
    limit = 0;
    while (next < limit || fill()) {
      char c = form.at(buffer, next);
      next += form.unit();
      position += form.unit();
      if (c == form.lineEnd()) {
        break;
      }
    }
    return new BrokenRecordException(why);
  }

  private String text(byte[] from, int start, int length) throws BrokenRecordException {
    int end = start + length;
    if (length >= form.unit()
        && form.lineEnd() == '\n'
        && form.at(from, end - form.unit()) == '\r') {
      end -= form.unit();
    }
    String text = new String(from, start, end - start, form.charset());
    if (text.indexOf(REPLACEMENT) < 0) {
      return text;
    }
    // The text contains Unicode's replacement character. Either the decoder has inserted it for
    // invalid bytes, or the file really contains it. A strict decoder shows which is the case.
    try {
      return form.charset()
          .newDecoder()
          .decode(ByteBuffer.wrap(from, start, end - start))
          .toString();
    } catch (CharacterCodingException e) {
      BrokenRecordException broken =
          new BrokenRecordException(
              "it is not written in " + form.charset() + "; specify its encoding");
      broken.initCause(e);
      throw broken;
    }
  }

  private boolean fill() throws IOException {
    int read = in.readNBytes(buffer, 0, buffer.length);
    next = 0;
    limit = read - read % form.unit();
    return limit > 0;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
