package io.cairn.formats.parquet;

import io.cairn.formats.binary.SeekableBytes;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.parquet.io.DelegatingSeekableInputStream;
import org.apache.parquet.io.InputFile;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.SeekableInputStream;

/** Adapts Cairn's files and streams to the input and output interfaces of the Parquet library. */
public final class ParquetBytes {

  private ParquetBytes() {}

  /** A file to be read. */
  public record In(BlobInput bytes) implements InputFile {

    @Override
    public long getLength() {
      return bytes.length();
    }

    @Override
    public SeekableInputStream newStream() throws IOException {
      SeekableBytes in = new SeekableBytes(bytes);
      return new DelegatingSeekableInputStream(in) {
        @Override
        public long getPos() {
          return in.position();
        }

        @Override
        public void seek(long to) throws IOException {
          in.seek(to);
        }
      };
    }
  }

  /** A file to be written. The caller that opened the stream also closes it. */
  public record Out(OutputStream bytes) implements OutputFile {

    @Override
    public PositionOutputStream create(long blockSizeHint) {
      return new PositionOutputStream() {
        private long position;

        @Override
        public long getPos() {
          return position;
        }

        @Override
        public void write(int value) throws IOException {
          bytes.write(value);
          position++;
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
          bytes.write(from, offset, length);
          position += length;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public PositionOutputStream createOrOverwrite(long blockSizeHint) {
      return create(blockSizeHint);
    }

    @Override
    public boolean supportsBlockSize() {
      return false;
    }

    @Override
    public long defaultBlockSize() {
      return 0;
    }
  }
}
