package io.cairn.storage.state.rescale;

import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ExportImportFilesMetaData;
import org.rocksdb.ImportColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/**
 * A strategy for moving keyed state during a rescale, from the RocksDB databases of several old
 * tasks into the database of one new task. A <i>row</i> is a key-value pair in RocksDB.
 */
@FunctionalInterface
interface FamilyMove {

  /**
   * Moves the rows that belong to the new task's key groups into the new task's database. It then
   * closes that database and the old ones.
   *
   * @param parts the states of the old tasks, sorted by key group. Their key groups do not overlap.
   */
  void move(List<StatePart> parts, RescaleRequest request) throws IOException, RocksDBException;

  /**
   * Moves the state by linking files. It exports the files of each column family from the old
   * databases, and imports them into the new database. The files keep their levels in RocksDB's LSM
   * tree.
   *
   * <p>RocksDB requires that the key ranges of files from different old tasks do not overlap. After
   * an earlier rescale, a task's files can still contain rows outside the task's key groups. Such
   * rows are therefore removed before the export.
   */
  static void byImport(List<StatePart> parts, RescaleRequest request)
      throws IOException, RocksDBException {
    SortedMap<String, List<ExportImportFilesMetaData>> exported = new TreeMap<>();
    try {
      try (StateDatabase target =
          StateDatabase.openWithoutCompaction(
              StateDirectories.database(request.target()), request.settings())) {
        PartSchemas schemas = new PartSchemas(target.schemas());
        for (StatePart part : parts) {
          StateSettings settings = request.settings().withRange(part.range());
          try (StateDatabase old =
              StateDatabase.openWithoutCompaction(
                  StateDirectories.database(part.directory()), settings)) {
            schemas.take(old.schemas(), part.range());
            export(old, part, request.settings(), exported);
          }
        }
        importAll(target, exported);
        new FamilyTrim(target).keepOnly(request.settings().range());
        target.flush();
      }
    } finally {
      exported.values().forEach(all -> all.forEach(ExportImportFilesMetaData::close));
    }
  }

  private static void export(
      StateDatabase old,
      StatePart part,
      StateSettings task,
      Map<String, List<ExportImportFilesMetaData>> exported)
      throws IOException, RocksDBException {
    FamilyTrim trim = new FamilyTrim(old);
    Path exports = part.directory().resolve("exports");
    StateDirectories.deleteAll(exports);
    Files.createDirectory(exports);
    try (Checkpoint checkpoint = Checkpoint.create(old.db())) {
      for (Map.Entry<String, ColumnFamilyHandle> family : old.stateHandles().entrySet()) {
        trim.clipTowardsNeighbours(family.getKey(), family.getValue(), part.range(), task);
        if (trim.hasFiles(family.getKey())) {
          Path into = exports.resolve(family.getKey());
          exported
              .computeIfAbsent(family.getKey(), name -> new ArrayList<>())
              .add(checkpoint.exportColumnFamily(family.getValue(), into.toString()));
        }
      }
    }
  }

  private static void importAll(
      StateDatabase target, Map<String, List<ExportImportFilesMetaData>> exported)
      throws RocksDBException {
    try (ImportColumnFamilyOptions options = new ImportColumnFamilyOptions().setMoveFiles(true)) {
      for (Map.Entry<String, List<ExportImportFilesMetaData>> family : exported.entrySet()) {
        byte[] name = family.getKey().getBytes(StandardCharsets.UTF_8);
        target.adopt(
            target
                .db()
                .createColumnFamilyWithImport(
                    new ColumnFamilyDescriptor(name, target.familyOptions()),
                    options,
                    family.getValue()));
      }
    }
  }
}
