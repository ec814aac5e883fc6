package io.cairn.api.files;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** The gzip format, including files that consist of several concatenated gzip members. */
final class Gzip implements Compression {
  private static final int BUFFER_BYTES = 1 << 16;

  @Override
  public String name() {
    return "gzip";
  }

  @Override
  public boolean matches(byte[] head) {
    return head.length > 2 && head[0] == 0x1F && head[1] == (byte) 0x8B && head[2] == 8;
  }

  @Override
  public InputStream decompress(InputStream compressed) throws IOException {
    return new GZIPInputStream(
        new NeverEmpty(new BufferedInputStream(compressed, BUFFER_BYTES)), BUFFER_BYTES);
  }

  /**
   * Makes {@code available} always return 1. The JDK looks for a further gzip member only if that
   * method does not return 0. A store may return 0 at any time, and the rest of the file would then
   * be dropped without an error.
   */
  private static final class NeverEmpty extends FilterInputStream {
    NeverEmpty(InputStream in) {
      super(in);
    }

    @Override
    public int available() {
      return 1;
    }
  }
}
