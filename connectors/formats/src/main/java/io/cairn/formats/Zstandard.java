package io.cairn.formats;

import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStream;
import io.cairn.api.files.Compression;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipException;

/**
 * Decompresses files in the zstd format. This class is public only so that {@link
 * java.util.ServiceLoader} can create it.
 */
public final class Zstandard implements Compression {

  @Override
  public String name() {
    return "zstd";
  }

  @Override
  public boolean matches(byte[] head) {
    return head.length == HEAD_BYTES
        && head[0] == 0x28
        && head[1] == (byte) 0xB5
        && head[2] == 0x2F
        && head[3] == (byte) 0xFD;
  }

  @Override
  public InputStream decompress(InputStream compressed) throws IOException {
    return new FilterInputStream(new ZstdInputStream(compressed)) {
      @Override
      public int read(byte[] bytes, int offset, int count) throws IOException {
        try {
          return in.read(bytes, offset, count);
        } catch (ZstdIOException e) {
          IOException translated =
              String.valueOf(e.getMessage()).contains("Truncated")
                  ? new EOFException(e.getMessage())
                  : new ZipException(e.getMessage());
          translated.initCause(e);
          throw translated;
        }
      }
    };
  }
}
