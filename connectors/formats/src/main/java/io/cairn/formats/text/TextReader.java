package io.cairn.formats.text;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordReader;
import io.cairn.storage.blob.BlobInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads the records of a text file by passing the text of each one to a parser. */
public record TextReader<T>(TextRecords texts, Parser<T> parser) implements RecordReader<T> {

  /**
   * Parses the text of one record, which is given without its line ending. The parser returns null
   * if the text should be skipped.
   */
  @FunctionalInterface
  public interface Parser<T> {
    @Nullable T parse(String text) throws BrokenRecordException;
  }

  @Override
  public long position() {
    return texts.position();
  }

  @Override
  public @Nullable T next() throws IOException, BrokenRecordException {
    String text = texts.next();
    try {
      return parser.parse(text);
    } catch (BrokenRecordException e) {
      throw e.in(text);
    }
  }

  @Override
  public void close() throws IOException {
    texts.close();
  }

  /** Returns the number of the line that contains the given byte offset, counting from 1. */
  public static long lineOf(BlobInput bytes, TextEncoding form, long offset) throws IOException {
    long lines = 1;
    byte[] unit = new byte[form.unit()];
    try (InputStream in = new BufferedInputStream(bytes.stream(form.begin()), 1 << 16)) {
      for (long at = form.begin(); at < offset; at += form.unit()) {
        if (in.readNBytes(unit, 0, unit.length) < unit.length) {
          break;
        }
        lines += form.at(unit, 0) == form.lineEnd() ? 1 : 0;
      }
    }
    return lines;
  }
}
