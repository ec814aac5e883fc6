package io.cairn.storage.state;

import io.cairn.storage.library.RocksLibrary;
import io.cairn.storage.state.compaction.CompactionPicker;
import io.cairn.storage.state.database.BarrierFiles;
import io.cairn.storage.state.database.ChangelogReplay;
import io.cairn.storage.state.database.StateDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** A snapshot that has been restored into a directory, and that no store has opened yet. */
record RestoredSnapshot(Path directory) implements CompletenessCheck.Snapshot {
  @Override
  public Optional<byte[]> smallFile(String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
  }

  @Override
  public Set<String> families() throws IOException {
    Path database = StateDirectories.database(directory);
    if (!Files.exists(database)) {
      return Set.of();
    }
    RocksLibrary.load();
    try (Options listing = new Options()) {
      return RocksDB.listColumnFamilies(listing, database.toString()).stream()
          .map(name -> new String(name, StandardCharsets.UTF_8))
          .collect(Collectors.toSet());
    } catch (RocksDBException e) {
      throw BarrierFiles.failure("cannot read the state in " + database, e);
    }
  }

  @Override
  public void forEachRow(String family, BiConsumer<byte[], byte[]> visitor) throws IOException {
    Path database = StateDirectories.database(directory);
    ChangelogReplay.apply(database);
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (DBOptions options = new DBOptions().setMaxFileOpeningThreads(1);
        ColumnFamilyOptions ofFamily = new ColumnFamilyOptions();
        RocksDB db =
            RocksDB.openReadOnly(
                options, database.toString(), describe(family, ofFamily), handles)) {
      try (RocksIterator rows = db.newIterator(handles.get(1))) {
        for (rows.seekToFirst(); rows.isValid(); rows.next()) {
          visitor.accept(rows.key(), rows.value());
        }
        rows.status();
      } finally {
        handles.forEach(ColumnFamilyHandle::close);
      }
    } catch (RocksDBException e) {
      throw BarrierFiles.failure("cannot read the state in " + database, e);
    }
  }

  /** A read-only database may leave families out, so the files of a large state stay closed. */
  private static List<ColumnFamilyDescriptor> describe(String family, ColumnFamilyOptions options) {
    options.setNumLevels(CompactionPicker.LEVELS);
    return List.of(
        new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options),
        new ColumnFamilyDescriptor(family.getBytes(StandardCharsets.UTF_8), options));
  }
}
