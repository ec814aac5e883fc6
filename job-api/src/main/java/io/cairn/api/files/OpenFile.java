package io.cairn.api.files;

import io.cairn.storage.blob.BlobOutput;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** A file to which a sink is writing records. This class is not thread-safe. */
final class OpenFile<T> {
  private static final int BUFFER_BYTES = 1 << 16;

  private final String name;
  private final Counted counted;
  private final OutputStream buffered;
  private final RecordWriter<? super T> writer;

  OpenFile(String name, BlobOutput file, WriteFormat<? super T> format) throws IOException {
    this.name = name;
    this.counted = new Counted(file);
    this.buffered = new BufferedOutputStream(counted, BUFFER_BYTES);
    this.writer = format.begin(buffered);
  }

  String name() {
    return name;
  }

  /** Returns the number of bytes that have left the buffers. */
  long length() {
    return counted.length;
  }

  void write(T record) throws IOException {
    writer.write(record);
  }

  /** Completes the file and closes its {@link BlobOutput}. */
  void end() throws IOException {
    writer.finish();
    buffered.flush();
    counted.file.close();
  }

  void abort() {
    counted.file.abort();
  }

  private static final class Counted extends OutputStream {
    private final BlobOutput file;
    private long length;

    Counted(BlobOutput file) {
      this.file = file;
    }

    @Override
    public void write(int value) throws IOException {
      file.write(value);
      length++;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      file.write(bytes, offset, count);
      length += count;
    }
  }
}
