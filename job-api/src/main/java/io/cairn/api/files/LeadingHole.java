package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Handles the run of zero bytes, called the <em>hole</em>, at the start of a truncated log. A hole
 * appears if the writer did not open the log in append mode. After the truncation, such a writer
 * continues at its old offset, and everything before that offset reads as zeros. This happens, for
 * example, when logrotate's {@code copytruncate} rotates the output of {@code program > app.log}.
 *
 * <p>The byte offsets in checkpoints count the hole. The code that parses the records sees the file
 * without the hole.
 */
final class LeadingHole {
  private static final int BLOCK_BYTES = 1 << 16;
  private static final byte[] ZEROS = new byte[BLOCK_BYTES];

  /**
   * The fingerprint of a file's first bytes if they are all zeros. All files with a large hole
   * share it.
   */
  static final long START = Fingerprint.of(ZEROS, 0, Fingerprint.START_BYTES);

  private LeadingHole() {}

  /**
   * Returns whether a file with these first bytes has a hole. Two zero bytes are required, because
   * UTF-16 text may begin with one.
   */
  static boolean begins(byte[] start) {
    return start.length > 1 && start[0] == 0 && start[1] == 0;
  }

  /** Returns the number of zero bytes at the start of a stream. */
  static long lengthOf(InputStream in) throws IOException {
    byte[] block = new byte[BLOCK_BYTES];
    long length = 0;
    while (true) {
      int count = in.readNBytes(block, 0, BLOCK_BYTES);
      int data = Arrays.mismatch(block, 0, count, ZEROS, 0, count);
      if (data >= 0 || count == 0) {
        return length + Math.max(0, data);
      }
      length += count;
    }
  }

  /** Returns a view of a file that begins after its hole. */
  static BlobInput without(long hole, BlobInput file) {
    return hole == 0 ? file : new Behind(file, hole);
  }

  /** Returns a compression that skips the hole at the start of the decompressed content. */
  static Compression without(long hole, Compression compression) {
    return hole == 0 ? compression : new Skipping(compression, hole);
  }

  private record Behind(BlobInput file, long hole) implements BlobInput {
    @Override
    public long length() {
      return file.length() - hole;
    }

    @Override
    public void readFully(long position, byte[] bytes, int offset, int count) throws IOException {
      file.readFully(hole + position, bytes, offset, count);
    }

    @Override
    public InputStream stream(long from) throws IOException {
      return file.stream(hole + from);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  private record Skipping(Compression compression, long hole) implements Compression {
    @Override
    public String name() {
      return compression.name();
    }

    @Override
    public boolean matches(byte[] head) {
      return compression.matches(head);
    }

    @Override
    public InputStream decompress(InputStream compressed) throws IOException {
      InputStream content = compression.decompress(compressed);
      try {
        content.skipNBytes(hole);
        return content;
      } catch (IOException e) {
        content.close();
        throw e;
      }
    }
  }
}
