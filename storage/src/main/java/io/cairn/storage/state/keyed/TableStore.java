package io.cairn.storage.state.keyed;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.bare.HeapShare;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.database.StoredSchemas;
import io.cairn.storage.state.value.StateAccessException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Implements {@link RowStore} in a task's RocksDB database. A table is one named keyed state, and a
 * row is one of its key-value pairs. Each table is stored like any other keyed state, in a column
 * family of its own. Snapshots, rescales and compactions therefore need not know about tables.
 *
 * <p>A table's name may be any text, but the name of a state may not. The state's name therefore
 * consists of the end of the table's name and a hash of the table's name. The state's schema holds
 * the table's whole name.
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
public final class TableStore implements RowStore {

  /** The schema of a table is this text followed by the table's name. */
  private static final String SCHEMA = "rows of ";

  /** The number of characters of a table's name that appear in the name of its state. */
  private static final int READABLE_CHARS = 40;

  private static final int HASH_BYTES = 8;

  private final StateSettings settings;
  private final KeyGroupRange range;
  private final Supplier<@Nullable StateDatabase> existing;
  private final Supplier<StateDatabase> created;
  private final List<HeapShare> shares = new ArrayList<>();
  private final Map<String, RowTable> open = new TreeMap<>();

  /**
   * Creates an instance.
   *
   * @param existing returns the database, or null if it has not been created
   * @param created returns the database, and creates it if necessary
   */
  public TableStore(
      StateSettings settings,
      Supplier<@Nullable StateDatabase> existing,
      Supplier<StateDatabase> created) {
    this.settings = settings;
    this.range = settings.range();
    this.existing = existing;
    this.created = created;
  }

  @Override
  public int keyGroups() {
    return settings.keyGroups();
  }

  @Override
  public int firstKeyGroup() {
    return range.first();
  }

  @Override
  public int lastKeyGroup() {
    return range.last();
  }

  @Override
  public Set<String> names() {
    flush(); // A table may have nothing but cached rows.
    Set<String> names = new TreeSet<>();
    StateDatabase database = existing.get();
    if (database != null) {
      try {
        for (String schema : database.schemas().states().values()) {
          if (schema.startsWith(SCHEMA)) {
            names.add(schema.substring(SCHEMA.length()));
          }
        }
      } catch (RocksDBException e) {
        throw new StateAccessException("cannot read the names of the tables", e);
      }
    }
    return names;
  }

  @Override
  public Rows open(String name) {
    RowTable table = open.get(name);
    if (table != null) {
      return table;
    }
    String state = stateName(name);
    if (open.size() >= MAX_TABLES) {
      throw new IllegalStateException(
          "cannot open table " + name + ": a task may have only " + MAX_TABLES + " tables");
    }
    StateDatabase database = existing.get();
    AtomicLong budget = settings.resources().rowCacheBudget();
    TableFamily family =
        new TableFamily(
            () -> created.get().family(state, SCHEMA + name),
            database != null && database.hasFamily(state),
            range,
            budget);
    table = new RowTable(name, this, family, budget);
    open.put(name, table);
    return table;
  }

  @Override
  public boolean drop(String name) {
    String state = stateName(name);
    RowTable table = open.remove(name);
    if (table != null) {
      table.flush(); // The result must not depend on what is cached.
      table.close();
    }
    StateDatabase database = existing.get();
    if (database == null) {
      return false;
    }
    database.closeFamily(state);
    return database.drop(state);
  }

  @Override
  public HeapShare newHeapShare() {
    HeapShare share = settings.resources().objectBudget().newShare();
    shares.add(share);
    return share;
  }

  List<TableMetadata> metadata(String name) {
    StateDatabase database = existing.get();
    try {
      return database == null ? List.of() : database.schemas().metadata(stateName(name), range);
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot read the metadata of table " + name, e);
    }
  }

  void setMetadata(String name, TableMetadata metadata) {
    StoredSchemas schemas = created.get().schemas();
    String state = stateName(name);
    try {
      schemas.state(state, SCHEMA + name);
      List<TableMetadata> before = schemas.metadata(state, range);
      schemas.forgetMetadata(state);
      for (TableMetadata old : before) {
        int below = Math.min(old.lastKeyGroup(), metadata.firstKeyGroup() - 1);
        int above = Math.max(old.firstKeyGroup(), metadata.lastKeyGroup() + 1);
        if (old.firstKeyGroup() <= below) {
          schemas.addMetadata(state, new TableMetadata(old.firstKeyGroup(), below, old.bytes()));
        }
        if (above <= old.lastKeyGroup()) {
          schemas.addMetadata(state, new TableMetadata(above, old.lastKeyGroup(), old.bytes()));
        }
      }
      schemas.addMetadata(state, metadata);
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot write the metadata of table " + name, e);
    }
  }

  void checkOwned(int keyGroup) {
    if (!range.contains(keyGroup)) {
      throw new IllegalArgumentException(
          "key group " + keyGroup + " does not belong to this task, which owns " + range);
    }
  }

  /** Passes the cached changes of all tables to their column families. */
  public void flush() {
    open.values().forEach(RowTable::flush);
  }

  /** Frees the caches of all tables. */
  public void close() {
    open.values().forEach(RowTable::close);
    open.clear();
    shares.forEach(share -> share.use(0));
  }

  /**
   * Returns the name of the state that holds a table. This function is part of the snapshot format.
   */
  static String stateName(String table) {
    if (table.isEmpty()
        || table.length() > MAX_NAME_CHARS
        || !StandardCharsets.UTF_8.newEncoder().canEncode(table)) {
      throw new IllegalArgumentException(
          "a table's name must be well-formed text with 1 to %d characters, but is \"%.100s\""
              .formatted(MAX_NAME_CHARS, table));
    }
    String readable = table.replaceAll("[^A-Za-z0-9_]+", "-").toLowerCase(Locale.ROOT);
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(table.getBytes(StandardCharsets.UTF_8));
      return "rows."
          + readable.substring(Math.max(0, readable.length() - READABLE_CHARS))
          + "."
          + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
