package io.cairn.formats.avro;

import io.cairn.formats.binary.SeekableBytes;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import org.apache.avro.file.SeekableInput;

/** Adapts a file of the blob store to the input interface of the Avro library. */
final class AvroBytes implements SeekableInput {
  private final long length;
  private final SeekableBytes bytes;

  AvroBytes(BlobInput bytes) throws IOException {
    this.length = bytes.length();
    this.bytes = new SeekableBytes(bytes);
  }

  @Override
  public void seek(long to) throws IOException {
    bytes.seek(to);
  }

  @Override
  public long tell() {
    return bytes.position();
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public int read(byte[] into, int offset, int count) throws IOException {
    return bytes.read(into, offset, count);
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
