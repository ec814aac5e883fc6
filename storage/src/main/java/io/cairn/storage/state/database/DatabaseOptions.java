package io.cairn.storage.state.database;

import io.cairn.storage.state.compaction.CompactionPicker;
import io.cairn.storage.state.compaction.CompactionThrottle;
import io.cairn.storage.state.compaction.RunLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The options that a database is opened with. They must stay open as long as the database. */
record DatabaseOptions(DBOptions db, ColumnFamilyOptions family, CompactionThrottle throttle) {

  static DatabaseOptions of(StateSettings settings, int levels, RunLimits limits) {
    CompactionThrottle throttle = new CompactionThrottle(settings.compactedFileBytes());
    DBOptions db = settings.resources().newDbOptions();
    if (settings.isPaced()) {
      db.setRateLimiter(throttle.limiter());
    }
    ColumnFamilyOptions family = settings.resources().newFamilyOptions().setNumLevels(levels);
    limits.applyTo(family);
    return new DatabaseOptions(db, family, throttle);
  }

  /** Returns the options for a database that is closed again soon. */
  static DatabaseOptions withoutCompaction(StateSettings settings) {
    DatabaseOptions options = of(settings, CompactionPicker.LEVELS, new RunLimits(false, 0));
    options.family().setDisableAutoCompactions(true);
    return options;
  }

  /** Describes the column families of the given rows, or else those that the directory holds. */
  List<ColumnFamilyDescriptor> families(Path directory, Optional<SmallRows> rows)
      throws RocksDBException {
    List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
    descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family));
    for (byte[] name : rows.isPresent() ? rows.get().stateNames() : familyNames(directory)) {
      descriptors.add(new ColumnFamilyDescriptor(name, family));
    }
    return descriptors;
  }

  private static List<byte[]> familyNames(Path directory) throws RocksDBException {
    List<byte[]> names = new ArrayList<>();
    try (Options listing = new Options()) {
      for (byte[] name : RocksDB.listColumnFamilies(listing, directory.toString())) {
        if (!Arrays.equals(name, RocksDB.DEFAULT_COLUMN_FAMILY)) {
          names.add(name);
        }
      }
    }
    return names;
  }

  void close() {
    family.close();
    db.close();
    throttle.close();
  }
}
