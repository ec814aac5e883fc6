package io.cairn.storage.state.database;

import io.cairn.storage.state.compaction.CompactionPicker;
import io.cairn.storage.state.compaction.CompactionSettings;
import io.cairn.storage.state.compaction.Compactor;
import io.cairn.storage.state.compaction.RunLimits;
import io.cairn.storage.state.compaction.SstFile;
import io.cairn.storage.state.value.StateAccessException;
import io.cairn.storage.state.value.StateMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteOptions;

/**
 * Wraps the RocksDB database of one task. Each keyed state is stored in a column family that is
 * named after the state. The default column family holds the schemas and the number of key groups.
 * A <i>row</i> is a key-value pair in the database.
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
public final class StateDatabase implements AutoCloseable {

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

  private final DatabaseOptions options;
  private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);
  private final ChangeRecorder recorder = new ChangeRecorder();
  private final RocksDB db;
  private final Path directory;
  private final StoredSchemas schemas;
  private final Memtables memtables;
  private final DatabaseUpkeep upkeep;
  private final WritePressure pressure;
  private final AtomicLong rowCacheBudget;
  private final List<ColumnFamilyHandle> handles;
  private final Map<String, StateFamily> families = new HashMap<>();
  private @Nullable BarrierFiles newestCollection;
  private boolean toldEndedCollection;
  private boolean wasSmall;

  private StateDatabase(
      Path directory,
      DatabaseOptions options,
      RocksDB db,
      List<ColumnFamilyHandle> handles,
      StateSettings settings) {
    this.directory = directory;
    this.options = options;
    this.db = db;
    this.handles = handles;
    this.rowCacheBudget = settings.resources().rowCacheBudget();
    this.schemas = new StoredSchemas(db, handles.get(0), writeOptions);
    this.memtables = new Memtables(db, handles);
    this.upkeep = new DatabaseUpkeep(db, directory, options, settings.compaction(), memtables);
    this.pressure = new WritePressure(settings.resources(), memtables);
  }

  /** Opens a database, and creates it if necessary. */
  public static StateDatabase open(Path directory, StateSettings settings) throws IOException {
    return open(directory, settings, Optional.empty());
  }

  /** Opens a database. If rows are given, the database must be new and is filled with them. */
  public static StateDatabase open(Path directory, StateSettings settings, Optional<SmallRows> rows)
      throws IOException {
    ChangelogReplay.apply(directory, settings);
    boolean large = Compactor.isNeeded(SstFile.bytesIn(directory), settings.compaction());
    RunLimits usual = new RunLimits(large, 0);
    StateDatabase database = openWith(usual, directory, settings, rows);
    RunLimits needed = usual.forFiles(SstFile.live(database.db));
    if (!needed.equals(usual)) {
      // Changing the limits of the open database would not end the compaction that they have begun.
      database.close();
      database = openWith(needed, directory, settings, rows);
    }
    try {
      database.upkeep.start(needed);
      return database;
    } catch (RocksDBException e) {
      database.close();
      throw new IOException("cannot read the state in " + directory + ": " + e.getMessage(), e);
    }
  }

  private static StateDatabase openWith(
      RunLimits limits, Path directory, StateSettings settings, Optional<SmallRows> rows)
      throws IOException {
    if (!settings.isPaced()) {
      try {
        int levels = CompactionSettings.UNPACED_LEVELS;
        return open(directory, settings, DatabaseOptions.of(settings, levels, limits), rows);
      } catch (IOException e) {
        // The state may come from a cluster that has paced its compactions, and so has more levels.
        if (!(e.getCause() instanceof RocksDBException refused && isInvalidArgument(refused))) {
          throw e;
        }
      }
    }
    return open(
        directory, settings, DatabaseOptions.of(settings, CompactionPicker.LEVELS, limits), rows);
  }

  /** Opens a database without any compactions, for callers that will close it again soon. */
  public static StateDatabase openWithoutCompaction(Path directory, StateSettings settings)
      throws IOException {
    ChangelogReplay.apply(directory, settings);
    return open(directory, settings, DatabaseOptions.withoutCompaction(settings), Optional.empty());
  }

  private static StateDatabase open(
      Path directory, StateSettings settings, DatabaseOptions options, Optional<SmallRows> rows)
      throws IOException {
    StateDatabase database;
    try {
      Files.createDirectories(directory);
      List<ColumnFamilyDescriptor> descriptors = options.families(directory, rows);
      List<ColumnFamilyHandle> handles = new ArrayList<>();
      RocksDB db = RocksDB.open(options.db(), directory.toString(), descriptors, handles);
      database = new StateDatabase(directory, options, db, handles, settings);
    } catch (RocksDBException e) {
      options.close();
      throw new IOException("cannot open the state in " + directory + ": " + e.getMessage(), e);
    } catch (IOException e) {
      options.close();
      throw e;
    }
    try {
      if (rows.isPresent()) {
        rows.get().putInto(database.db, database.handles, database.writeOptions);
      }
      database.schemas.keyGroups("the keyed state in " + directory, settings.keyGroups());
      return database;
    } catch (RocksDBException e) {
      database.close();
      throw new IOException("cannot read the state in " + directory + ": " + e.getMessage(), e);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private static boolean isInvalidArgument(RocksDBException e) {
    return e.getStatus() != null && e.getStatus().getCode() == Status.Code.InvalidArgument;
  }

  /**
   * Opens a state's column family, and creates it if necessary. It rejects a schema that is
   * incompatible with the stored one.
   */
  public StateFamily family(String name, String schema) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("state name \"" + name + "\" must match " + NAME);
    }
    pressure.awaitCollection();
    try {
      schemas.state(name, schema);
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot open state " + name, e);
    }
    return uncheckedFamily(name);
  }

  /** Opens a column family, and creates it if necessary. Its schema is the caller's concern. */
  public StateFamily uncheckedFamily(String name) {
    try {
      StateFamily family = families.get(name);
      if (family == null) {
        family =
            new StateFamily(db, handle(name), writeOptions, pressure, rowCacheBudget, recorder);
        families.put(name, family);
      }
      return family;
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot open state " + name, e);
    }
  }

  /**
   * Deletes the rows and schema of a state that is not open. Returns false if it does not exist.
   */
  public boolean drop(String name) {
    if (families.containsKey(name)) {
      throw new IllegalStateException("state " + name + " is open, and cannot be dropped");
    }
    pressure.awaitCollection();
    try {
      @Nullable ColumnFamilyHandle dropped = stateHandles().get(name);
      if (dropped == null) {
        // A state without rows may have a schema but no column family.
        return schemas.forget(name);
      }
      recorder.giveUp();
      db.dropColumnFamily(dropped);
      upkeep.dropped(name);
      handles.remove(dropped);
      dropped.close();
      schemas.forget(name);
      return true;
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot drop state " + name, e);
    }
  }

  /** Passes a stored state to the reader. If it is not open, it is opened only for that time. */
  public void read(String name, Consumer<StateFamily> reader) {
    if (families.containsKey(name)) {
      reader.accept(openFamily(name));
      return;
    }
    try {
      StateFamily family =
          new StateFamily(db, handle(name), writeOptions, pressure, rowCacheBudget, recorder);
      reader.accept(family);
      family.close();
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot read state " + name, e);
    }
  }

  /** Returns whether a state has a column family, whether or not it is open. */
  public boolean hasFamily(String name) {
    return familyNames().contains(name);
  }

  /** Returns the names of the states that have a column family. */
  public Set<String> familyNames() {
    try {
      return stateHandles().keySet();
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot read the names of the states", e);
    }
  }

  /** Closes a state if it is open, and discards its buffered writes. */
  public void closeFamily(String name) {
    StateFamily family = families.remove(name);
    if (family != null) {
      family.close();
    }
  }

  /** Returns the column family of a state that is already open. */
  public StateFamily openFamily(String name) {
    StateFamily family = families.get(name);
    if (family == null) {
      throw new IllegalStateException("state \"" + name + "\" was not opened");
    }
    return family;
  }

  /** Records the schema of the keys, or checks it against the recorded one. */
  public void key(String schema) {
    pressure.awaitCollection();
    try {
      schemas.key(schema);
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot read the schema of the keys", e);
    }
  }

  public RocksDB db() {
    return db;
  }

  public ColumnFamilyOptions familyOptions() {
    return options.family();
  }

  public DBOptions dbOptions() {
    return options.db();
  }

  public WriteOptions writeOptions() {
    return writeOptions;
  }

  public StoredSchemas schemas() {
    return schemas;
  }

  /** Returns the column families of all stored states, by name. */
  public SortedMap<String, ColumnFamilyHandle> stateHandles() throws RocksDBException {
    SortedMap<String, ColumnFamilyHandle> byName = new TreeMap<>();
    for (ColumnFamilyHandle handle : handles.subList(1, handles.size())) {
      byName.put(new String(handle.getName(), StandardCharsets.UTF_8), handle);
    }
    return byName;
  }

  /**
   * Takes ownership of a column family that was imported from another database. The column family
   * will be closed together with this database.
   */
  public void adopt(ColumnFamilyHandle handle) {
    handles.add(handle);
  }

  public long writeBufferBytes() {
    try {
      return db.getAggregatedLongProperty(DatabaseMetrics.MEMTABLE_BYTES);
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot measure write buffers", e);
    }
  }

  public long waitedNanos() {
    return pressure.waitedNanos();
  }

  public StateMetrics metrics() {
    return upkeep.metrics();
  }

  public ChangeRecorder recorder() {
    return recorder;
  }

  /** Passes all buffered writes to RocksDB, and returns the number of writes that it has had. */
  public long sequence() {
    families.values().forEach(StateFamily::flush);
    return db.getLatestSequenceNumber();
  }

  /** Flushes all memtables to files. */
  public void flush() throws RocksDBException {
    memtables.flush();
  }

  public ColumnFamilyHandle handle(String name) throws RocksDBException {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    for (ColumnFamilyHandle handle : handles) {
      if (Arrays.equals(handle.getName(), bytes)) {
        return handle;
      }
    }
    recorder.giveUp();
    ColumnFamilyHandle created =
        db.createColumnFamily(new ColumnFamilyDescriptor(bytes, options.family()));
    handles.add(created);
    upkeep.created(created);
    return created;
  }

  /** Returns a copy of all rows, or empty if their total size exceeds {@code room} bytes. */
  public Optional<SmallRows> smallRows(int room) throws IOException {
    families.values().forEach(StateFamily::flush);
    try {
      Optional<SmallRows> rows = SmallRows.gather(db, handles, room, wasSmall);
      wasSmall = rows.isPresent();
      return rows;
    } catch (RocksDBException e) {
      throw BarrierFiles.failure("cannot take a snapshot of " + directory, e);
    }
  }

  /**
   * Takes note of a snapshot that holds the {@link #smallRows}. No collection may be in progress.
   */
  public void afterSmallSnapshot() throws IOException {
    try {
      upkeep.atSmallSnapshot();
    } catch (RocksDBException e) {
      throw BarrierFiles.failure("cannot flush the tombstones in " + directory, e);
    }
  }

  /** Returns true once after each collection has ended, and once before the first collection. */
  public boolean hasEndedCollection() {
    boolean ended =
        !toldEndedCollection && (newestCollection == null || newestCollection.isCaptured());
    toldEndedCollection |= ended;
    return ended;
  }

  /**
   * Begins a <i>collection</i>, which collects the files for a snapshot of all writes so far. Later
   * writes are not included in the snapshot, and they rarely have to wait for it. The previous
   * collection must have ended.
   */
  public BarrierFiles collectFiles() throws IOException {
    return beginCollection(/* inBackground= */ false);
  }

  /**
   * Works like {@link #collectFiles} if no checkpoint waits for the result, which has fewer old
   * rows.
   */
  public BarrierFiles collectFilesInBackground() throws IOException {
    return beginCollection(/* inBackground= */ true);
  }

  private BarrierFiles beginCollection(boolean inBackground) throws IOException {
    pressure.awaitCollection();
    families.values().forEach(StateFamily::flush);
    try {
      newestCollection = upkeep.collectFiles(inBackground);
      toldEndedCollection = false;
    } catch (RocksDBException e) {
      throw BarrierFiles.failure("cannot take a snapshot of " + directory, e);
    }
    pressure.keepApart(newestCollection);
    return newestCollection;
  }

  /**
   * Cancels any snapshot that is still being taken. This method then closes the column families,
   * the database and the options, in the order that RocksDB requires.
   */
  @Override
  public void close() {
    if (newestCollection != null) {
      newestCollection.cancel();
      newestCollection.awaitReleased();
    }
    upkeep.close();
    recorder.giveUp();
    pressure.close();
    memtables.close();
    families.values().forEach(StateFamily::close);
    handles.forEach(ColumnFamilyHandle::close);
    db.cancelAllBackgroundWork(true);
    db.close();
    writeOptions.close();
    options.close();
  }
}
