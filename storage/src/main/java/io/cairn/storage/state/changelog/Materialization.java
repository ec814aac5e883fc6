package io.cairn.storage.state.changelog;

import io.cairn.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The files of a flushed database as it was at one barrier, in a directory of their own. Their hard
 * links keep them whole after compactions have replaced them.
 *
 * @param needed the files that a restore needs. All of them are immutable.
 * @param ahead the output of compactions that had not ended
 */
record Materialization(Path directory, List<SnapshotFile> needed, List<SnapshotFile> ahead) {

  /**
   * Describes the files in a directory. The copy of RocksDB's manifest gets a writer of its own, so
   * that it counts as immutable and is uploaded only once. That holds for a restored link to it
   * too, because RocksDB begins a new manifest when it opens a database.
   */
  static Materialization of(Path directory, KeyedFiles.Linked files) {
    UUID writer = UUID.randomUUID();
    List<SnapshotFile> needed = new ArrayList<>();
    for (SnapshotFile file : files.needed()) {
      needed.add(
          file.immutable()
              ? file
              : new SnapshotFile(file.name(), writer, file.length(), file.crc32c(), true));
    }
    return new Materialization(directory, needed, files.ahead());
  }

  /** Returns the size of the files that a restore needs. */
  long bytes() {
    return needed.stream().mapToLong(SnapshotFile::length).sum();
  }

  /** Links files of one directory into another. A part is linked as the whole file. */
  static void link(Path from, List<SnapshotFile> files, Path to) throws IOException {
    for (SnapshotFile file : files) {
      Files.createLink(to.resolve(file.name()), from.resolve(file.wholeName()));
    }
  }
}
