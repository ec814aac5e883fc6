package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordReader;
import io.cairn.storage.blob.BlobInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Makes records of those of a text. */
record TextReader<T>(TextRecords texts, Parser<T> parser) implements RecordReader<T> {

  /** Makes a record of a text without its line end; null if it is none. */
  @FunctionalInterface
  interface Parser<T> {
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

  /** The number of the line that begins at a byte. */
  static long lineOf(BlobInput bytes, TextForm form, long octet) throws IOException {
    long lines = 1;
    byte[] unit = new byte[form.unit()];
    try (InputStream in = new BufferedInputStream(bytes.stream(form.begin()), 1 << 16)) {
      for (long at = form.begin(); at < octet; at += form.unit()) {
        if (in.readNBytes(unit, 0, unit.length) < unit.length) {
          break;
        }
        lines += form.at(unit, 0) == form.lineEnd() ? 1 : 0;
      }
    }
    return lines;
  }
}
