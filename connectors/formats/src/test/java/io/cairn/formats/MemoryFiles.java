package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.ReadFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.api.files.RecordWriter;
import io.cairn.api.files.WriteFormat;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Files in memory. */
public final class MemoryFiles {

  private MemoryFiles() {}

  public static BlobInput of(byte[] bytes) throws IOException {
    InMemoryBlobStore store = new InMemoryBlobStore();
    try (BlobOutput out = store.create("file")) {
      out.write(bytes);
    }
    return store.open("file");
  }

  public static BlobInput of(String text) throws IOException {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  static <T> byte[] written(WriteFormat<T> format, List<T> records) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RecordWriter<T> writer = format.begin(bytes);
    for (T record : records) {
      writer.write(record);
    }
    writer.finish();
    return bytes.toByteArray();
  }

  /** All records; a broken one ends the test. */
  static <T> List<T> read(ReadFormat<T> format, BlobInput bytes)
      throws IOException, BrokenRecordException {
    RecordFile<T> file = format.open(bytes);
    return read(file, file.begin(), bytes.length());
  }

  /** The records that begin in {@code [from, to)}. */
  static <T> List<T> read(RecordFile<T> file, long from, long to)
      throws IOException, BrokenRecordException {
    List<T> records = new ArrayList<>();
    try (RecordReader<T> reader = file.from(from)) {
      while (reader.position() < to) {
        T record = reader.next();
        if (record != null) {
          records.add(record);
        }
      }
    }
    return records;
  }
}
