package io.cairn.coordinator.replication.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Looks for records in RocksDB's journals that make its reader go round for ever: those that claim
 * to be of a recycled file. Raft's log recycles none, so that such a record is damaged; one flipped
 * bit of an ordinary one is enough. All other damage is left to RocksDB, which knows the checksums.
 *
 * <p>A journal consists of blocks, and those of records with a header each: checksum (4 bytes),
 * length (2, little-endian), kind (1). See RocksDB's {@code db/log_format.h}.
 */
final class RecordKinds {
  private static final int BLOCK = 32 * 1024;
  private static final int HEADER = 7;
  private static final int LENGTH_AT = 4;
  private static final int KIND_AT = 6;

  /** Full, first, middle and last records, sizes of timestamps, and what the file before was. */
  private static final Set<Integer> RECYCLED = Set.of(5, 6, 7, 8, 11, 131);

  private RecordKinds() {}

  /**
   * Reads the write-ahead logs and manifests in a directory once; one that is missing is fine.
   *
   * @throws DamageException when a record cannot be one of this log
   * @throws IOException when a file cannot be read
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

  /** Where the first such record of a block begins; -1 when there is none. */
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
