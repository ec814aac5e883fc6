package io.cairn.benchmarks.flink;

import io.cairn.benchmarks.takeover.StoreBandwidth;
import java.io.IOException;
import java.net.URI;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.fs.FSDataInputStreamWrapper;
import org.apache.flink.core.fs.FSDataOutputStream;
import org.apache.flink.core.fs.FSDataOutputStreamWrapper;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.FileSystemFactory;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.fs.local.LocalFileSystem;

/**
 * The Flink counterpart of Cairn's {@code LimitedFileSystem}. It keeps its files on the local disk,
 * syncs each when it is closed, and transfers their bytes within a {@link StoreBandwidth}. Only the
 * small metadata file of each checkpoint is written without the limit. This class is thread-safe.
 */
final class LimitedStore extends LocalFileSystem {
  private static final URI ROOT = URI.create("limited:///");

  private final StoreBandwidth bandwidth;

  private LimitedStore(StoreBandwidth bandwidth) {
    this.bandwidth = bandwidth;
  }

  /** Creates the file system for the scheme {@code limited}. Flink finds it as a service. */
  public static final class Factory implements FileSystemFactory {
    private String bandwidthFile = "";

    @Override
    public String getScheme() {
      return ROOT.getScheme();
    }

    @Override
    public void configure(Configuration settings) {
      bandwidthFile = settings.getString("takeover.bandwidth-file", "");
    }

    @Override
    public FileSystem create(URI uri) throws IOException {
      return new LimitedStore(StoreBandwidth.open(java.nio.file.Path.of(bandwidthFile)));
    }
  }

  @Override
  public URI getUri() {
    return ROOT;
  }

  @Override
  public FSDataInputStream open(Path path) throws IOException {
    return new FSDataInputStreamWrapper(super.open(path)) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] bytes) throws IOException {
        return read(bytes, 0, bytes.length);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        return bandwidth.downloaded(
            super.read(bytes, offset, Math.min(length, StoreBandwidth.CHUNK_BYTES)));
      }
    };
  }

  @Override
  public FSDataOutputStream create(Path path, WriteMode mode) throws IOException {
    FSDataOutputStream file = super.create(path, mode);
    return new FSDataOutputStreamWrapper(file) {
      private boolean closed;

      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
      }

      @Override
      public void write(byte[] bytes) throws IOException {
        write(bytes, 0, bytes.length);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        bandwidth.upload(file, bytes, offset, length);
      }

      @Override
      public synchronized void close() throws IOException {
        try (file) {
          if (!closed) {
            closed = true;
            file.sync();
          }
        }
      }
    };
  }
}
