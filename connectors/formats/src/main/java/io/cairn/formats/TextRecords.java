package io.cairn.formats;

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
 * Reads the records of a text one after the other, and knows at which byte each begins. One whose
 * quotes do not match is broken and ends with its first line, so that it takes no other along. Not
 * thread-safe.
 */
final class TextRecords implements Closeable {

  /** A longer one is surely none; so much waits in memory. */
  static final int MAX_BYTES = 16 << 20;

  static final String STRAY_QUOTE =
      "a quote in it is neither the end of its field nor one of two;"
          + " see Csv.backslashes() and withoutQuotes()";

  private static final int BUFFER_BYTES = 1 << 16;
  private static final char REPLACEMENT = '\uFFFD';

  private final BlobInput bytes;
  private final TextForm form;
  private final Syntax syntax;

  /** Within a field without quotes, the characters that change nothing: most of a file. */
  private final boolean[] plain = new boolean[1 << Byte.SIZE];

  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final ByteArrayOutputStream carried = new ByteArrayOutputStream();
  private InputStream in;
  private int next;
  private int limit;
  private long position;

  /**
   * @param begin where a record begins
   */
  TextRecords(BlobInput bytes, TextForm form, Syntax syntax, long begin) throws IOException {
    this.bytes = bytes;
    this.form = form;
    this.syntax = syntax;
    this.in = bytes.stream(begin);
    this.position = begin;
    for (int c = 0; c < plain.length; c++) {
      plain[c] = form.unit() == 1 && syntax.after(Syntax.BARE, (char) c) == Syntax.BARE;
    }
  }

  /** The byte at which the next record begins; the file's length at its end. */
  long position() {
    return position;
  }

  /** Whether there is none; it may be that the last one turns out to be empty. */
  boolean isAtEnd() {
    return position >= bytes.length();
  }

  /**
   * The next record without its line end.
   *
   * @throws EOFException if there is none
   */
  String next() throws IOException, BrokenRecordException {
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

  /** Goes on after the first line of the record that began here. */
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
    try { // it stands for what is no character, unless it is in the file itself
      return form.charset()
          .newDecoder()
          .decode(ByteBuffer.wrap(from, start, end - start))
          .toString();
    } catch (CharacterCodingException e) {
      BrokenRecordException broken =
          new BrokenRecordException(
              "it is not written in " + form.charset() + "; say in which encoding it is");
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
