package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipException;

/**
 * What a packed file holds. Nobody knows how long that is before its end was read; until then it is
 * as long as anything can be. Of one thread.
 */
final class DecompressedInput implements BlobInput {
  private final BlobInput packed;
  private final Compression compression;
  private long length = Long.MAX_VALUE;

  DecompressedInput(BlobInput packed, Compression compression) {
    this.packed = packed;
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
        throw new EOFException("it ends at byte " + length);
      }
    }
  }

  /** All before it is unpacked as well, and dropped. */
  @Override
  public InputStream stream(long from) throws IOException {
    Content content = new Content(packed.stream(0));
    try {
      content.begin();
      content.skipNBytes(from);
      return content;
    } catch (IOException e) {
      content.close();
      throw e;
    }
  }

  /** The caller closes the packed file. */
  @Override
  public void close() {}

  private final class Content extends FilterInputStream {
    private long position;

    Content(InputStream packed) {
      super(packed);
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

    /** By reading, so that the position is right. */
    @Override
    public long skip(long count) throws IOException {
      byte[] dropped = new byte[(int) Math.min(count, 1 << 16)];
      return Math.max(0, read(dropped, 0, dropped.length));
    }

    private IOException damaged(IOException cause) {
      return new IOException(
          cause instanceof EOFException
              ? "it ends too early: what " + compression.name() + " has packed breaks off"
              : "what " + compression.name() + " has packed is damaged: " + cause.getMessage(),
          cause);
    }
  }
}
