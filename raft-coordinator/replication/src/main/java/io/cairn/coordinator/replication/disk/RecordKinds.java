package io.cairn.coordinator.replication.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects corrupt records in RocksDB's files that would send RocksDB into an endless loop when it
 * reads them. The loop is triggered by the <em>recyclable</em> record types, which RocksDB writes
 * only when it is configured to reuse old files. The Raft log never uses that feature, but one
 * flipped bit can turn an ordinary type into a recyclable one. RocksDB's own checksums detect all
 * other corruption.
 *
 * <p>RocksDB's write-ahead logs and manifests consist of blocks of records. Each record's header
 * has a checksum (4 bytes), a length (2 bytes, little-endian) and a type (1 byte). See RocksDB's
 * {@code db/log_format.h}.
 */
final class RecordKinds {
  private static final int BLOCK = 32 * 1024;
  private static final int HEADER = 7;
  private static final int LENGTH_AT = 4;
  private static final int KIND_AT = 6;

  /**
   * The codes of RocksDB's recyclable record types. They are variants of the types "full", "first",
   * "middle", "last", "timestamp size" and "predecessor information".
   */
  private static final Set<Integer> RECYCLED = Set.of(5, 6, 7, 8, 11, 131);

  private RecordKinds() {}

  /**
   * Scans the write-ahead logs and manifests in a directory, if the directory exists.
   *
   * @throws DamageException if a record has a recyclable type
   * @throws IOException if a file cannot be read
   */
  static void check(Path log) throws DamageException, IOException {
    if (!Files.isDirectory(log)) {
      return;
    }
    for (Path file : journals(log)) {
      try (InputStream in = Files.newInputStream(file)) {
        long begin = 0;
        for (byte[] block = in.readNBytes(BLOCK); block.length > 0; block = in.readNBytes(BLOCK)) {
          int damaged = recycled(block);
          if (damaged >= 0) {
            throw new DamageException(
                "the Raft log in %s is damaged: %s has an impossible record at %d"
                    .formatted(log, file.getFileName(), begin + damaged));
          }
          begin += block.length;
        }
      }
    }
  }

  private static List<Path> journals(Path log) throws IOException {
    try (Stream<Path> files = Files.list(log)) {
      return files
          .filter(
              file -> {
                String name = file.getFileName().toString();
                return name.endsWith(".log") || name.startsWith("MANIFEST-");
              })
          .sorted()
          .toList();
    }
  }

  /**
   * Returns the offset of a block's first record with a recyclable type, or -1 if there is none.
   */
  private static int recycled(byte[] block) {
    int at = 0;
    while (at + HEADER <= block.length) {
      if (RECYCLED.contains(block[at + KIND_AT] & 0xff)) {
        return at;
      }
      int length = (block[at + LENGTH_AT] & 0xff) | (block[at + LENGTH_AT + 1] & 0xff) << 8;
      at += HEADER + length;
    }
    return -1;
  }
}
