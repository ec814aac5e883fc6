package io.cairn.storage.state;

import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.Serializer;
import io.cairn.api.SpanState;
import io.cairn.api.TaskBlocks;
import io.cairn.api.ValueState;
import io.cairn.api.bare.RowStore;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.changelog.Changelog;
import io.cairn.storage.state.changelog.KeyedFiles;
import io.cairn.storage.state.changelog.SstCatalog;
import io.cairn.storage.state.database.SmallRows;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.keyed.BlockRows;
import io.cairn.storage.state.keyed.RocksListState;
import io.cairn.storage.state.keyed.RocksMapState;
import io.cairn.storage.state.keyed.RocksValueState;
import io.cairn.storage.state.keyed.SpanRows;
import io.cairn.storage.state.keyed.StateVersions;
import io.cairn.storage.state.keyed.TableStore;
import io.cairn.storage.state.keyed.TimedRows;
import io.cairn.storage.state.operator.InMemoryOperatorState;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StateRescale;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.Inventory;
import io.cairn.storage.state.value.KeyGroups;
import io.cairn.storage.state.value.KeyVisitor;
import io.cairn.storage.state.value.StateAccessException;
import io.cairn.storage.state.value.StateMetrics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Holds all state of one task: its named keyed states in RocksDB, and its {@link
 * OperatorStateStore}.
 *
 * <p>Only one thread may use a store. This is the task's thread, which the other classes of this
 * package call the store's <em>owner thread</em>. Another thread may call {@link #close} after the
 * owner thread has stopped.
 *
 * <p>Only snapshots are durable. There is no write-ahead log, so after a crash the directory is
 * discarded and the task is restored into a new one.
 *
 * <p>RocksDB is opened together with the first keyed state, so a task without keyed state creates
 * no database files.
 */
public final class KeyedStateStore implements AutoCloseable {

  private final Path directory;
  private final StateSettings settings;
  private final UUID writer = UUID.randomUUID();
  private final CurrentKey currentKey;
  private final Changelog changelog;
  private final InMemoryOperatorState operatorState;
  private final List<TimedRows> timed = new ArrayList<>();
  private final Map<String, SpanRows<?, ?>> spans = new TreeMap<>();
  private final Map<String, BlockRows> blocks = new TreeMap<>();
  private final TableStore tables;
  private final StateVersions versions;
  private @Nullable StateDatabase database;
  private @Nullable String keySchema;
  private @Nullable PendingSnapshot newestSnapshot;
  private boolean closed;

  private KeyedStateStore(Path directory, StateSettings settings) throws IOException {
    this.directory = directory;
    this.settings = settings;
    this.currentKey = new CurrentKey(settings.range());
    this.tables = new TableStore(settings, this::existingDatabase, this::openDatabase);
    this.versions = new StateVersions(settings.range());
    SstCatalog ssts = SstCatalog.open(directory, writer);
    this.changelog = new Changelog(directory, settings.changelog(), ssts, writer);
    this.operatorState =
        InMemoryOperatorState.read(directory.resolve(LocalSnapshot.TASK_STATE_FILE));
    if (operatorState.rows().isPresent()) {
      // The snapshot's keyed state was small, so it was stored in the operator state file instead
      // of in RocksDB files. If the directory also has a database, an earlier process created that
      // database from the same file. Discard the database and create it again.
      StateDirectories.deleteAll(databaseDirectory());
      database = StateDatabase.open(databaseDirectory(), settings, operatorState.rows());
      operatorState.forgetRows();
    } else if (Files.exists(databaseDirectory())) {
      database = StateDatabase.open(databaseDirectory(), settings);
    }
  }

  /**
   * Opens a store in a directory that is either new or contains a restored snapshot.
   *
   * @throws IncompatibleStateException if the restored state has a different number of key groups
   * @throws IOException if the directory cannot be read or contains damaged files
   */
  public static KeyedStateStore open(Path directory, StateSettings settings) throws IOException {
    Files.createDirectories(directory);
    settings.resources().acquire();
    try {
      return new KeyedStateStore(directory, settings);
    } catch (IOException | RuntimeException e) {
      settings.resources().release();
      throw e;
    }
  }

  /** Opens a store that {@link StateRescale#assemble} first builds from those of the old tasks. */
  public static KeyedStateStore openRescaled(RescaleRequest request) throws IOException {
    StateRescale.assemble(request);
    return open(request.target(), request.settings());
  }

  /**
   * Opens a state with one value per key.
   *
   * @param name the state's name, which must match {@code [a-z0-9][a-z0-9._-]{0,63}}
   * @throws IncompatibleStateException if the stored state with this name is of another kind, such
   *     as a list, or has an incompatible schema
   */
  public <T> ValueState<T> value(String name, Serializer<T> serializer) {
    var state = versions.open(openDatabase(), name, "value", List.of(), serializer);
    return new RocksValueState<>(state.family(), currentKey, state.values());
  }

  /** Opens a state with one list per key. Its name and schema are checked as in {@link #value}. */
  public <T> ListState<T> list(String name, Serializer<T> serializer) {
    var state = versions.open(openDatabase(), name, "list", List.of(), serializer);
    return new RocksListState<>(state.family(), currentKey, state.values());
  }

  /** Opens a state with one map per key. Its name and schema are checked as in {@link #value}. */
  public <K, V> MapState<K, V> map(String name, Serializer<K> keys, Serializer<V> values) {
    var state = versions.open(openDatabase(), name, "map", List.of(keys), values);
    return new RocksMapState<>(state.family(), currentKey, keys, state.values());
  }

  /**
   * Opens a state with one map for each combination of a key and a span. A <i>span</i> is a period
   * of time, such as a window, and is identified by a number. The state's name and schema are
   * checked as in {@link #value}. The state may be opened only once.
   */
  public <K, V> SpanState<K, V> spans(String name, Serializer<K> keys, Serializer<V> values) {
    var state = versions.open(openDatabase(), name, "spans", List.of(keys), values);
    SpanRows<K, V> rows = new SpanRows<>(state.family(), currentKey, keys, state.values());
    spans.put(name, rows);
    return rows;
  }

  /**
   * Opens a state that holds the timers of all keys. Its name and schema are checked as in {@link
   * #value}. The state may be opened only once.
   */
  public TimedRows timed(String name) {
    TimedRows rows = new TimedRows(openDatabase().family(name, TimedRows.SCHEMA), currentKey);
    timed.add(rows);
    return rows;
  }

  /**
   * Opens a timer state like {@link #timed}, and copies into it the timers of a state in an older
   * format. That format is a map state whose map keys are the times of the timers. When this method
   * returns, no current key is set.
   *
   * @param older the name of the state in the older format. It must have the type {@code
   *     map<long,…>} and must not be open. It is not changed.
   */
  public TimedRows timedFrom(String older, String name) {
    TimedRows rows = timed(name);
    openDatabase().read(older, rows::takeOver);
    return rows;
  }

  /**
   * Opens a state that holds <i>blocks</i>, which are numbered byte arrays that belong to the task
   * and not to a key. The state's name and schema are checked as in {@link #value}. The state may
   * be opened only once.
   *
   * @param schema the schema of the blocks' content
   */
  public TaskBlocks blocks(String name, String schema) {
    var unused =
        versions.open(openDatabase(), name, DeclaredType.opaque("blocks<" + schema + ">", null));
    BlockRows rows = new BlockRows(openDatabase().openFamily(name), settings.range());
    blocks.put(name, rows);
    return rows;
  }

  /**
   * Returns the tables of a bare operator. Each stored table also appears in {@link #storedStates},
   * under a name that is derived from the table's name.
   */
  public RowStore rows() {
    return tables;
  }

  /**
   * Declares the schema of this store's keys. The schema is recorded when the first keyed state is
   * created. From then on, the declared schema must give every key the same bytes as the recorded
   * one.
   *
   * @param schema the schema of the key serializer
   * @throws IncompatibleStateException if the stored keys would get other bytes
   * @throws IllegalArgumentException if the schema allows two equal keys to be serialized as
   *     different bytes
   */
  public void declareKeys(String schema) {
    declareKeys(DeclaredType.opaque(schema, null));
  }

  /** Does the same as {@link #declareKeys(String)}, and also accepts declared renames. */
  public void declareKeys(DeclaredType type) {
    checkOpen();
    keySchema = type.schema().text();
    if (database != null) {
      versions.openKeys(database, type);
    }
  }

  /** Sets the rules for the states that are opened from now on. By default, all changes pass. */
  public void follow(SchemaRules rules) {
    versions.follow(rules);
  }

  /** Lets a new state take back the same changes of its type as an earlier one. Both are open. */
  public void inheritChanges(String state, String earlier) {
    StateVersions.inherit(openDatabase(), state, earlier);
  }

  /** Returns whether {@link #migrate} has work left. */
  public boolean isMigrating() {
    return versions.hasWork();
  }

  /**
   * Rewrites some values that have an older schema, which takes a few milliseconds. It must not be
   * called while a state is being visited.
   */
  public void migrate() {
    checkOpen();
    versions.takeTurn();
  }

  /** Returns the names of all stored keyed states, whether or not they are open. */
  public Set<String> storedStates() {
    return schemas().keySet();
  }

  /** Returns the recorded schemas of all stored keyed states, by name. */
  public SortedMap<String, String> schemas() {
    checkOpen();
    try {
      return new TreeMap<>(database == null ? Map.of() : database.schemas().states());
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot read the names of the states", e);
    }
  }

  /**
   * Deletes a keyed state that is not open. Later snapshots do not contain it.
   *
   * @return false if there is no state with this name
   */
  public boolean drop(String name) {
    checkOpen();
    return database != null && database.drop(name);
  }

  /** Opens a column family without recording or checking a schema. */
  StateFamily uncheckedFamily(String name) {
    return openDatabase().uncheckedFamily(name);
  }

  /** Returns the task's operator state. */
  public OperatorStateStore operatorState() {
    return operatorState;
  }

  /**
   * Sets the key to which all keyed states refer from now on.
   *
   * @param key the serialized key, which the caller must not change afterwards
   * @param keyGroup the key's group, as computed by {@link KeyGroups#ofKey}
   * @throws IllegalArgumentException if this task does not own the key group
   */
  public void setCurrentKey(byte[] key, int keyGroup) {
    currentKey.set(key, keyGroup);
  }

  /** Sets the current key to a copy of the first {@code length} bytes of an array. */
  public void setCurrentKey(byte[] bytes, int length, int keyGroup) {
    currentKey.set(bytes, length, keyGroup);
  }

  /** Unsets the current key. Access to keyed state fails until a key is set again. */
  public void clearCurrentKey() {
    currentKey.clear();
  }

  /** Sets the current key from its serialized form and computes the key group. */
  public void setCurrentKey(byte[] key) {
    currentKey.set(key, KeyGroups.ofKey(key, settings.keyGroups()));
  }

  /**
   * Visits every key that has data in a state, in key group order. The visitor may change the
   * state, but the set of visited keys is fixed at the start. When this method returns, no current
   * key is set.
   *
   * @param name the name of an open state
   */
  public void forEachKey(String name, KeyVisitor visitor) {
    SpanRows<?, ?> ofSpans = spans.get(name);
    if (ofSpans != null) {
      ofSpans.forEachKey(visitor);
    } else {
      openDatabase().openFamily(name).forEachKey(currentKey, visitor);
    }
  }

  /** Works like {@link #forEachKey} for the first keys of an open state with one row per key. */
  public void forFirstKeys(String name, int most, KeyVisitor visitor) {
    try {
      for (byte[] row : firstRows(openDatabase().openFamily(name), most)) {
        byte[] key = Arrays.copyOfRange(row, CurrentKey.HEADER_BYTES, row.length);
        currentKey.set(key, ByteBuffer.wrap(row).getShort());
        visitor.visit(key, currentKey.group());
      }
    } finally {
      currentKey.clear();
    }
  }

  /** Returns whether a stored state has rows, whether or not it is open. */
  public boolean hasRows(String name) {
    boolean[] found = {false};
    if (openDatabase().hasFamily(name)) {
      openDatabase().read(name, family -> found[0] = !firstRows(family, 1).isEmpty());
    }
    return found[0];
  }

  private Set<byte[]> firstRows(StateFamily family, int most) {
    byte[] from = CurrentKey.groupPrefix(settings.range().first());
    return family
        .firstRows(from, CurrentKey.groupPrefix(settings.range().last() + 1), most)
        .keySet();
  }

  /** Returns the key group of the current key. */
  public int currentKeyGroup() {
    return currentKey.group();
  }

  /** Counts the keys of an open state by visiting them all. This is meant for tests and tools. */
  public long countKeys(String name) {
    long[] count = {0};
    forEachKey(name, (key, keyGroup) -> count[0]++);
    return count[0];
  }

  /** Returns the total time that writes have waited for running snapshots, in nanoseconds. */
  public long waitedForSnapshotsNanos() {
    return database == null ? 0 : database.waitedNanos();
  }

  /** Returns the size of this store's RocksDB memtables, in bytes. */
  public long writeBufferBytes() {
    return database == null ? 0 : database.writeBufferBytes();
  }

  /** Works like {@link #beginSnapshot}, and waits until the snapshot is complete and durable. */
  public LocalSnapshot snapshotLocal(Path snapshotDirectory) throws IOException {
    LocalSnapshot snapshot = beginSnapshot(snapshotDirectory).finish();
    snapshot.sync();
    return snapshot;
  }

  /**
   * Begins a snapshot of the current state. The snapshot's directory must not exist yet. Its parent
   * directory must exist and be on the same file system as the store.
   *
   * <p>{@link PendingSnapshot#finish} completes the snapshot. That call may run on another thread
   * while the owner thread continues to read and write. A store takes one snapshot at a time, so
   * this method first waits until the previous snapshot has ended.
   *
   * @throws IOException if the snapshot cannot be started or the thread is interrupted. After an
   *     interrupt, the thread's interrupt flag stays set.
   */
  public PendingSnapshot beginSnapshot(Path snapshotDirectory) throws IOException {
    checkOpen();
    if (newestSnapshot != null) {
      newestSnapshot.awaitOver();
    }
    tables.flush();
    timed.forEach(TimedRows::sweep);
    spans.values().forEach(SpanRows::sweep);
    if (database != null) {
      if (database.hasEndedCollection()) {
        blocks.values().forEach(BlockRows::dropFiles);
      }
      versions.beforeSnapshot(database);
    }
    Optional<SmallRows> rows =
        database == null
            ? Optional.empty()
            : database.smallRows(settings.smallStateBytes() - operatorState.bytes());
    byte[] sealed = rows.isPresent() ? operatorState.seal(rows.get()) : operatorState.seal();
    KeyedFiles keyed = null;
    Inventory inventory = new Inventory(new TreeMap<>());
    if (database != null && rows.isEmpty()) {
      database.familyNames().forEach(name -> inventory.states().put(name, new TreeMap<>()));
      blocks.forEach((name, open) -> inventory.states().put(name, open.inventory()));
      Files.createDirectory(snapshotDirectory);
      // After a collection, the compactor frees the files that were replaced before it.
      keyed = changelog.atBarrier(database, () -> blocks.values().forEach(BlockRows::awaitReads));
    } else if (database != null) {
      changelog.atSmallSnapshot(database);
    }
    newestSnapshot = new PendingSnapshot(snapshotDirectory, sealed, keyed, inventory, writer);
    return newestSnapshot;
  }

  /** Returns the current metrics of this store's RocksDB. This takes a few microseconds. */
  public StateMetrics metrics() {
    checkOpen();
    return database == null ? StateMetrics.NONE : database.metrics();
  }

  /**
   * Closes the store and cancels any running snapshot. The files are not deleted. Closing a closed
   * store has no effect.
   */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (newestSnapshot != null) {
      newestSnapshot.cancel();
    }
    blocks.values().forEach(BlockRows::close);
    tables.close();
    changelog.close();
    if (database != null) {
      database.close();
    }
    settings.resources().release();
  }

  public @Nullable StateDatabase existingDatabase() {
    checkOpen();
    return database;
  }

  private StateDatabase openDatabase() {
    checkOpen();
    if (database == null) {
      try {
        database = StateDatabase.open(databaseDirectory(), settings);
      } catch (IOException e) {
        throw new StateAccessException("cannot open the state in " + directory, e);
      }
      if (keySchema != null) {
        database.key(keySchema);
      }
    }
    return database;
  }

  private Path databaseDirectory() {
    return directory.resolve(StateDirectories.DATABASE);
  }

  private void checkOpen() {
    if (closed) {
      throw new IllegalStateException("the state store in " + directory + " is closed");
    }
  }
}
