package io.cairn.process.history;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Follows a text file while it is being written. Each call of {@link #poll} returns the lines added
 * since the previous call. This class is not thread-safe.
 */
public final class LineTail {
  /** The maximum number of bytes that one poll reads. The rest is left for the next poll. */
  private static final int MAX_READ = 4 << 20;

  private final Path file;
  private long offset;

  /** Follows a file from its beginning. The file does not have to exist yet. */
  public LineTail(Path file) {
    this.file = file;
  }

  /**
   * Returns the new complete lines in order. If the file has been replaced by a shorter one,
   * reading starts again at the beginning.
   */
  public List<String> poll() throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      long length = in.length();
      if (length < offset) {
        offset = 0;
      }
      byte[] bytes = new byte[(int) Math.min(MAX_READ, length - offset)];
      in.seek(offset);
      in.readFully(bytes);
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] != '\n') {
        end--;
      }
      offset += end;
      return new String(bytes, 0, end, StandardCharsets.UTF_8).lines().toList();
    }
  }
}
