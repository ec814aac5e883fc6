package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipException;

/**
 * The decompressed content of a file. Its length is unknown until its end has been read, and is
 * reported as {@link Long#MAX_VALUE} until then. This class is not thread-safe.
 */
final class DecompressedInput implements BlobInput {
  private final BlobInput compressed;
  private final Compression compression;
  private long length = Long.MAX_VALUE;

  DecompressedInput(BlobInput compressed, Compression compression) {
    this.compressed = compressed;
    this.compression = compression;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public void readFully(long position, byte[] bytes, int offset, int count) throws IOException {
    try (InputStream in = stream(position)) {
      if (in.readNBytes(bytes, offset, count) < count) {
        throw new EOFException("the decompressed content ends at byte " + length);
      }
    }
  }

  /** Decompresses the file from its start, and discards everything before the given offset. */
  @Override
  public InputStream stream(long from) throws IOException {
    Content content = new Content(compressed.stream(0));
    try {
      content.begin();
      content.skipNBytes(from);
      return content;
    } catch (IOException e) {
      content.close();
      throw e;
    }
  }

  /** Does nothing, because the caller closes the compressed file. */
  @Override
  public void close() {}

  private final class Content extends FilterInputStream {
    private long position;

    Content(InputStream compressed) {
      super(compressed);
    }

    void begin() throws IOException {
      try {
        in = compression.decompress(in);
      } catch (EOFException | ZipException e) {
        throw damaged(e);
      }
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
      int read;
      try {
        read = in.read(bytes, offset, count);
      } catch (EOFException | ZipException e) {
        throw damaged(e);
      }
      if (read < 0) {
        length = position;
      } else {
        position += read;
      }
      return read;
    }

    /** Skips by reading, so that the position stays correct. */
    @Override
    public long skip(long count) throws IOException {
      byte[] dropped = new byte[(int) Math.min(count, 1 << 16)];
      return Math.max(0, read(dropped, 0, dropped.length));
    }

    private IOException damaged(IOException cause) {
      return new IOException(
          cause instanceof EOFException
              ? "it ends too early: its " + compression.name() + " data is truncated"
              : "its " + compression.name() + " data is damaged: " + cause.getMessage(),
          cause);
    }
  }
}
