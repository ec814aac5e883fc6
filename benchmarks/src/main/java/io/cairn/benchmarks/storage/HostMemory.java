package io.cairn.benchmarks.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Prepares a virtual machine for a measurement, by making it fetch memory from its host. The memory
 * is needed for the page cache.
 *
 * <p>A host may reclaim a guest's free memory within a second. The guest must then fetch the memory
 * again when it writes a file. As a result, writing a gibibyte takes five to ten times as long.
 * That delay would be longer than the transfer that is being measured. This class is not
 * thread-safe.
 */
final class HostMemory {
  private static final int PIECE_BYTES = 1 << 20;

  /**
   * A pass writes and deletes one file. It counts as fast if it takes at most this many times as
   * long as the fastest pass.
   */
  private static final double NEARLY = 1.3;

  private static final int FAST_PASSES = 3;
  private static final int MOST_PASSES = 20;

  private final Path file;
  private double fastest = Double.MAX_VALUE; // in nanoseconds per byte

  HostMemory(Path directory) {
    this.file = directory.resolve("memory");
  }

  /** Repeatedly writes and deletes a file of this size, until three passes in a row are fast. */
  void fetch(long bytes) throws IOException {
    int fast = 0;
    for (int pass = 0; pass < MOST_PASSES && fast < FAST_PASSES; pass++) {
      double nanosPerByte = (double) write(bytes) / bytes;
      fast = nanosPerByte <= NEARLY * fastest ? fast + 1 : 0;
      fastest = Math.min(fastest, nanosPerByte);
    }
  }

  private long write(long bytes) throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    long begun = System.nanoTime();
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long written = 0; written < bytes; written += piece.length) {
        out.write(piece);
      }
    }
    long took = System.nanoTime() - begun;
    Files.delete(file);
    return took;
  }
}
