package io.cairn.api.files;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** What {@code gzip} packs, also several times one after the other. */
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
  public InputStream decompress(InputStream packed) throws IOException {
    return new GZIPInputStream(
        new NeverEmpty(new BufferedInputStream(packed, BUFFER_BYTES)), BUFFER_BYTES);
  }

  /**
   * The JDK looks for a further part only where {@code available} is not 0, which a store may
   * answer at any time: the rest of the file would be missing without a word.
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
