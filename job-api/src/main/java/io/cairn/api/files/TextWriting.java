package io.cairn.api.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** The format that writes each record as one line of UTF-8 text. */
record TextWriting<T>(Function<? super T, String> format) implements WriteFormat<T> {

  @Override
  public String extension() {
    return "txt";
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) {
    return new Writer<>(format, bytes);
  }

  private record Writer<T>(Function<? super T, String> format, OutputStream bytes)
      implements RecordWriter<T> {

    @Override
    public void write(T record) throws IOException {
      String line = format.apply(record);
      if (line.indexOf('\n') >= 0 || line.indexOf('\r') >= 0) {
        throw new IllegalArgumentException("a record contains a line break: \"" + line + "\"");
      }
      bytes.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void finish() {}
  }
}
