package io.cairn.storage.state.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link io.cairn.storage.state.changelog.Changelog} of a restored snapshot to its
 * database. The result is flushed and the changelog's files are deleted, so whatever opens the
 * database next finds only table files.
 */
public final class ChangelogReplay {
  private static final Logger LOG = LoggerFactory.getLogger(ChangelogReplay.class);

  /** The memory of a replay for a caller that has no resources of its own. */
  private static final long OWN_BYTES = 32L << 20;

  private ChangelogReplay() {}

  /** Works like {@link #apply(Path, StateSettings)}, for a tool that opens no store. */
  public static void apply(Path database) throws IOException {
    if (!namesIn(database).isEmpty()) {
      try (StateResources resources = new StateResources(OWN_BYTES, OWN_BYTES)) {
        apply(database, StateSettings.of(resources, 1, 0, 1));
      }
    }
  }

  /**
   * Replays the changelog in a database's directory, if there is one.
   *
   * @throws IOException if that fails. The directory must then be discarded.
   */
  static void apply(Path database, StateSettings settings) throws IOException {
    List<String> names = namesIn(database);
    if (names.isEmpty()) {
      return;
    }
    DatabaseOptions options = DatabaseOptions.withoutCompaction(settings);
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (RocksDB db =
        RocksDB.open(
            options.db().setCreateIfMissing(false),
            database.toString(),
            options.families(database, Optional.empty()),
            handles)) {
      try (Memtables memtables = new Memtables(db, handles)) {
        for (String name : names) {
          write(db, database.resolve(name));
          if (settings.resources().areWriteBuffersOver()) {
            memtables.flush();
          }
        }
        memtables.flush();
      } finally {
        handles.forEach(ColumnFamilyHandle::close);
      }
    } catch (RocksDBException e) {
      throw new IOException("cannot replay the changes in " + database + ": " + e.getMessage(), e);
    } finally {
      options.close();
    }
    for (String name : names) {
      Files.delete(database.resolve(name));
    }
    LOG.info("replayed {} files of changes in {}", names.size(), database);
  }

  private static void write(RocksDB db, Path file) throws IOException, RocksDBException {
    try (WriteOptions writing = new WriteOptions().setDisableWAL(true)) {
      for (byte[] bytes : ChangelogFile.batches(file.toString(), Files.readAllBytes(file))) {
        try (WriteBatch batch = new WriteBatch(bytes)) {
          db.write(writing, batch);
        }
      }
    }
  }

  private static List<String> namesIn(Path database) throws IOException {
    if (!Files.isDirectory(database)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(database)) {
      return ChangelogFile.inOrder(files.map(file -> String.valueOf(file.getFileName())).toList());
    }
  }
}
