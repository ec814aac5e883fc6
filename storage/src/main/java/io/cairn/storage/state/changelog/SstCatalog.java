package io.cairn.storage.state.changelog;

import io.cairn.storage.snapshot.DurableFiles;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.compaction.SstFile;
import io.cairn.storage.state.database.StateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Remembers the writer and the checksum of each RocksDB SST file in a state store, so that each
 * file is checksummed only once and uploaded only once. A file's <i>writer</i> is the id of the
 * store instance that wrote the file. Any thread may use this class, but only for one snapshot at a
 * time.
 *
 * <p>Restored SST files keep their original writer. RocksDB names its files by number, and a store
 * never reuses a number. A writer and a file name together therefore uniquely identify the file's
 * content.
 */
public final class SstCatalog {

  private final UUID writer;
  private Map<String, SnapshotFile> known;
  private Set<String> wereAhead = Set.of();

  private SstCatalog(UUID writer, Map<String, SnapshotFile> known) {
    this.writer = writer;
    this.known = known;
  }

  /**
   * Creates the catalog for a store's directory. If the directory contains a restored snapshot, the
   * catalog starts with the SST files from that snapshot's list of files. The files that were
   * uploaded ahead are left out, because RocksDB deletes them and may use their names again.
   */
  public static SstCatalog open(Path directory, UUID writer) throws IOException {
    Map<String, SnapshotFile> known = new HashMap<>();
    if (Files.exists(directory.resolve(LocalSnapshot.LIST_FILE))) {
      for (SnapshotFile file : LocalSnapshot.readList(directory).withoutFilesAhead().files()) {
        if (file.immutable()) {
          known.put(file.name(), file);
        }
      }
    }
    return new SstCatalog(writer, known);
  }

  /**
   * Describes the database files of a snapshot, sorted by name. It reads new files to compute their
   * checksums.
   *
   * @param ahead the files that are uploaded ahead, as paths within the snapshot
   * @param beforeEach runs before each file, and throws if the snapshot has been cancelled
   */
  List<SnapshotFile> describeAll(Path snapshot, Set<String> ahead, Runnable beforeEach)
      throws IOException {
    String databaseDirectory = StateDirectories.DATABASE;
    List<String> names;
    try (Stream<Path> files = Files.list(snapshot.resolve(databaseDirectory))) {
      names = files.map(f -> databaseDirectory + "/" + f.getFileName()).sorted().toList();
    }
    List<SnapshotFile> described = new ArrayList<>(names.size());
    Map<String, SnapshotFile> current = new HashMap<>();
    for (String name : names) {
      beforeEach.run();
      if (name.startsWith(databaseDirectory + "/OPTIONS")) {
        // Skip RocksDB's OPTIONS file, because Cairn sets all options when it opens a database.
        continue;
      }
      if (name.endsWith(SstFile.SUFFIX)) {
        SnapshotFile file = known.get(name);
        // Only its last bytes tell that a file ahead is complete, and a value can look like them.
        // Such a file has grown since.
        if (file == null
            || (wereAhead.contains(name) && file.length() != Files.size(snapshot.resolve(name)))) {
          if (ahead.contains(name)) {
            // RocksDB has only just written the file, and may not have synced it yet.
            DurableFiles.sync(snapshot.resolve(name));
          }
          file = LocalSnapshot.describe(snapshot, name, writer, true);
        }
        current.put(name, file);
        described.add(file);
      } else {
        described.add(LocalSnapshot.describe(snapshot, name, writer, false));
      }
    }
    known = current;
    wereAhead = ahead;
    return described;
  }
}
