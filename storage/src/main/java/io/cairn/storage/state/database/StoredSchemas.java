package io.cairn.storage.state.database;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.bare.TableMetadata;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.schema.KeySchemas;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.schema.SchemaEvolution;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.schema.SchemaRows;
import io.cairn.storage.state.value.IncompatibleStateException;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteOptions;

/**
 * Reads and writes the metadata of a task's RocksDB database: the number of key groups, the schema
 * of the keys, the schema of each state and the metadata of each table. Each item is one
 * <i>row</i>, which is a key-value pair, in the default column family. Only the task thread that
 * owns the state store may use this class.
 */
public final class StoredSchemas {

  private static final byte[] KEY_GROUPS_ROW = utf8("key-groups");
  private static final byte[] KEY_ROW = utf8("key");
  private static final String STATE_PREFIX = SchemaRows.SCHEMA;
  private static final String METADATA_PREFIX = SchemaRows.TABLE_METADATA;

  private final RocksDB db;
  private final ColumnFamilyHandle rows;
  private final WriteOptions writeOptions;

  StoredSchemas(RocksDB db, ColumnFamilyHandle rows, WriteOptions writeOptions) {
    this.db = db;
    this.rows = rows;
    this.writeOptions = writeOptions;
  }

  /**
   * Records the number of key groups if the database is new. Otherwise, checks that the number
   * equals the recorded one.
   */
  void keyGroups(String shown, int keyGroups) throws RocksDBException {
    byte[] stored = db.get(rows, KEY_GROUPS_ROW);
    if (stored == null) {
      byte[] row = keyGroupsRow(keyGroups).value().toByteArray();
      db.put(rows, writeOptions, KEY_GROUPS_ROW, row);
    } else if (ByteBuffer.wrap(stored).getInt() != keyGroups) {
      throw new IncompatibleStateException(
          shown, ByteBuffer.wrap(stored).getInt() + " key groups", keyGroups + " key groups", "");
    }
  }

  /**
   * Records the schema of the keys. The schema is rejected if it would give an existing key other
   * bytes.
   */
  public void key(String schema) throws RocksDBException {
    Schema requested = Schema.parse(checkLength("the keys", schema));
    checkKey("the keys", requested);
    @Nullable String stored = text(KEY_ROW);
    if (schema.equals(stored)) {
      return;
    }
    Optional<String> difference =
        stored == null
            ? Optional.empty()
            : SchemaEvolution.keyDifference(Schema.parse(stored), requested);
    if (stored != null && difference.isPresent()) {
      throw new IncompatibleStateException(
          "the keys",
          stored,
          schema,
          "the serialized form of a key must never change, but " + difference.get());
    }
    db.put(rows, writeOptions, KEY_ROW, utf8(schema));
  }

  /** Returns the schema of the keys, or null if none is recorded. */
  public @Nullable String key() throws RocksDBException {
    return text(KEY_ROW);
  }

  /**
   * Records the schema of a state. The schema is rejected if the state's existing data cannot be
   * read with it.
   */
  public void state(String name, String schema) throws RocksDBException {
    Schema requested = checked(name, schema);
    byte[] row = utf8(STATE_PREFIX + name);
    @Nullable String stored = text(row);
    if (stored == null) {
      db.put(rows, writeOptions, row, utf8(schema));
      return;
    }
    if (SchemaRows.schema(stored).equals(schema)) {
      return;
    }
    Schema before = Schema.parse(stored);
    Optional<String> difference = SchemaEvolution.difference(before, requested);
    if (difference.isPresent()) {
      throw new IncompatibleStateException("state " + name, stored, schema, difference.get());
    }
    String merged = checkLength("state " + name, SchemaEvolution.merged(before, requested).text());
    if (!merged.equals(stored)) {
      db.put(rows, writeOptions, row, utf8(merged));
    }
  }

  private static Schema checked(String name, String schema) {
    Schema parsed = Schema.parse(checkLength("state " + name, schema));
    if (parsed instanceof Schema.Plain plain && SchemaEvolution.hasMapKeys(plain)) {
      checkKey("the map keys of state " + name, plain.arguments().get(0));
    }
    return parsed;
  }

  /** Returns the history of a state or of {@link SchemaRows#KEYS}, or null if it has no schema. */
  public @Nullable SchemaHistory history(String name) throws RocksDBException {
    String schema = text(schemaRow(name));
    try {
      return schema == null ? null : SchemaRows.history(schema, db.get(rows, historyRow(name)));
    } catch (IOException e) {
      throw new IncompatibleStateException("state " + name + " cannot be read: " + e.getMessage());
    }
  }

  /** Replaces the schema and the history of a state, or of {@link SchemaRows#KEYS}. */
  public void record(String name, SchemaHistory history) throws RocksDBException {
    var unused = checked(name, history.schema());
    putIfChanged(schemaRow(name), utf8(SchemaRows.schemaRow(history)));
    putIfChanged(historyRow(name), history.isEmpty() ? null : history.bytes());
  }

  /** A needless write would add a file to the next snapshot. */
  private void putIfChanged(byte[] row, byte @Nullable [] value) throws RocksDBException {
    if (Arrays.equals(db.get(rows, row), value)) {
      return;
    }
    if (value == null) {
      db.delete(rows, writeOptions, row);
    } else {
      db.put(rows, writeOptions, row, value);
    }
  }

  private static byte[] schemaRow(String name) {
    return name.equals(SchemaRows.KEYS) ? KEY_ROW : utf8(STATE_PREFIX + name);
  }

  private static byte[] historyRow(String name) {
    return utf8(SchemaRows.HISTORY + name);
  }

  /** Removes the schema and the metadata of a state. Returns false if it had no schema. */
  boolean forget(String name) throws RocksDBException {
    byte[] row = utf8(STATE_PREFIX + name);
    if (text(row) == null) {
      return false;
    }
    db.delete(rows, writeOptions, row);
    putIfChanged(historyRow(name), null);
    forgetMetadata(name);
    return true;
  }

  /**
   * Returns the metadata that a table has for a range of key groups. After a rescale, the stored
   * metadata may also cover key groups that belong to other tasks.
   */
  public List<TableMetadata> metadata(String name, KeyGroupRange range) throws RocksDBException {
    List<TableMetadata> found = new ArrayList<>();
    byte[] prefix = utf8(METADATA_PREFIX + name + "/");
    try (Slice bound = new Slice(StateFamily.successor(prefix));
        ReadOptions options = new ReadOptions().setIterateUpperBound(bound);
        RocksIterator at = db.newIterator(rows, options)) {
      for (at.seek(prefix); at.isValid(); at.next()) {
        ByteBuffer groups = ByteBuffer.wrap(at.key()).position(prefix.length);
        int first = Math.max(groups.getShort(), range.first());
        int last = Math.min(groups.getShort(), range.last());
        if (first <= last) {
          found.add(new TableMetadata(first, last, at.value()));
        }
      }
      at.status();
    }
    return found;
  }

  /** Records a table's metadata for key groups that have none. */
  public void addMetadata(String name, TableMetadata metadata) throws RocksDBException {
    db.put(rows, writeOptions, metadataRow(name, metadata), metadata.bytes());
  }

  /** Removes a table's metadata for all key groups. */
  public void forgetMetadata(String name) throws RocksDBException {
    for (TableMetadata metadata : metadata(name, new KeyGroupRange(0, KeyGroups.MAX - 1))) {
      db.delete(rows, writeOptions, metadataRow(name, metadata));
    }
  }

  /** Returns a key that ends with the first and the last key group, in two bytes each. */
  private static byte[] metadataRow(String name, TableMetadata metadata) {
    byte[] prefix = utf8(METADATA_PREFIX + name + "/");
    return ByteBuffer.allocate(prefix.length + 2 * Short.BYTES)
        .put(prefix)
        .putShort((short) metadata.firstKeyGroup())
        .putShort((short) metadata.lastKeyGroup())
        .array();
  }

  /** Replaces a state's schema with {@code older}, and then evolves it to {@code newer}. */
  public void replace(String name, String older, String newer) throws RocksDBException {
    db.put(rows, writeOptions, utf8(STATE_PREFIX + name), utf8(older));
    state(name, newer);
  }

  /** Returns the recorded schemas of all states, by name. */
  public Map<String, String> states() throws RocksDBException {
    Map<String, String> schemas = new TreeMap<>();
    try (RocksIterator at = db.newIterator(rows)) {
      for (at.seek(utf8(STATE_PREFIX)); at.isValid(); at.next()) {
        String row = new String(at.key(), StandardCharsets.UTF_8);
        if (!row.startsWith(STATE_PREFIX)) {
          break;
        }
        String schema = new String(at.value(), StandardCharsets.UTF_8);
        schemas.put(row.substring(STATE_PREFIX.length()), SchemaRows.schema(schema));
      }
      at.status();
    }
    return schemas;
  }

  private @Nullable String text(byte[] row) throws RocksDBException {
    byte[] stored = db.get(rows, row);
    return stored == null ? null : new String(stored, StandardCharsets.UTF_8);
  }

  private static void checkKey(String what, Schema schema) {
    Optional<String> problem = KeySchemas.problem(schema);
    if (problem.isPresent()) {
      throw new IllegalArgumentException(
          what + " cannot be " + schema.text() + ": " + problem.get());
    }
  }

  private static String checkLength(String what, String schema) {
    if (schema.length() > Schema.MAX_CHARS) {
      throw new IllegalArgumentException(
          "the schema of "
              + what
              + " has "
              + schema.length()
              + " characters, at most "
              + Schema.MAX_CHARS
              + " are allowed");
    }
    return schema;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the metadata rows that record these schemas of the keys and of the states. */
  public static List<SmallRows.Row> rowsOf(@Nullable String key, Map<String, String> states) {
    List<SmallRows.Row> rows = new ArrayList<>();
    if (key != null) {
      rows.add(new SmallRows.Row(Bytes.copyOf(KEY_ROW), Bytes.copyOf(utf8(key))));
    }
    states.forEach(
        (name, schema) ->
            rows.add(
                new SmallRows.Row(
                    Bytes.copyOf(utf8(STATE_PREFIX + name)), Bytes.copyOf(utf8(schema)))));
    return rows;
  }

  /**
   * Returns the metadata rows that record the schema and the history of a state, or of the keys.
   */
  public static List<SmallRows.Row> rowsOf(String name, SchemaHistory history) {
    return List.of(
        new SmallRows.Row(
            Bytes.copyOf(schemaRow(name)), Bytes.copyOf(utf8(SchemaRows.schemaRow(history)))),
        new SmallRows.Row(Bytes.copyOf(historyRow(name)), Bytes.copyOf(history.bytes())));
  }

  /** Returns the metadata row that records the given number of key groups. */
  static SmallRows.Row keyGroupsRow(int keyGroups) {
    return new SmallRows.Row(
        Bytes.copyOf(KEY_GROUPS_ROW),
        Bytes.copyOf(ByteBuffer.allocate(Integer.BYTES).putInt(keyGroups).array()));
  }
}
