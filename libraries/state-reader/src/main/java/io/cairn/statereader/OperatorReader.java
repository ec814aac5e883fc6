package io.cairn.statereader;

import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.Serializer;
import io.cairn.api.bare.TableDecoder;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.StoredRows;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.DecodedValues;
import io.cairn.statereader.values.ValueCodec;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.state.schema.SchemaRows;
import io.cairn.storage.state.value.KeyGroups;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of one operator in a checkpoint, directly from the blob store. It opens a task's
 * snapshot when it is first needed. Only one thread may use an instance.
 */
public final class OperatorReader implements Closeable {
  /** The largest row that a scan accepts. A diff holds up to four times as much in memory. */
  public static final int MAX_ROW_BYTES = 96 << 20;

  private final StoredOperator operator;
  private final SnapshotReader reader;
  private final Map<String, Serializer<?>> custom;
  private final Map<Integer, Task> tasks = new HashMap<>();
  private TableDecoder.Tables decoded =
      new TableDecoder.Tables(Optional.empty(), Map.of(), List.of(), List.of());
  private final SchemaVersions versions = new SchemaVersions(this);

  /**
   * The snapshot of one task.
   *
   * @param keySchema the schema of the keys, or null if the task has recorded none
   * @param schemas the schema of each keyed state, by name
   * @param histories the history of each schema that has changed, as in a {@code StateOutline}
   */
  public record Task(
      StoredRows rows,
      @Nullable String keySchema,
      SortedMap<String, String> schemas,
      SortedMap<String, SchemaHistory> histories) {}

  /**
   * Creates a reader without reading anything.
   *
   * @param custom the job's own serializers by their schema, as far as they are available
   */
  public OperatorReader(
      BlobStore store,
      StoredOperator operator,
      BlockCopies copies,
      Map<String, Serializer<?>> custom) {
    this.operator = operator;
    this.reader = new SnapshotReader(store, operator.jobRoot(), copies);
    this.custom = custom;
  }

  /** Shows the tables of a Flink job as states from now on. Returns why some cannot be decoded. */
  public List<String> decodeWith(TableDecoder decoder) throws IOException {
    Map<String, List<byte[]>> metadata = new HashMap<>();
    for (StateLayout state : keyedStates()) {
      List<byte[]> all = new ArrayList<>();
      for (int instance = 0; instance < operator.tasks().size(); instance++) {
        all.addAll(task(instance).rows().tableMetadata(state.name()));
      }
      metadata.put(state.title(), all);
    }
    decoded = decoder.open(metadata, operator.keyGroups());
    return decoded.problems();
  }

  /** Returns the key group of a serialized key. */
  int keyGroupOf(byte[] key) throws IOException {
    return decoded.keys().isPresent()
        ? decoded.keys().get().keyGroup(key)
        : KeyGroups.ofKey(key, operator.keyGroups());
  }

  /** Returns the operator. */
  public StoredOperator operator() {
    return operator;
  }

  /** Returns the reader of the files, which counts the bytes that are fetched. */
  public SnapshotReader files() {
    return reader;
  }

  /** Returns the job's own serializers by their schema. */
  public Map<String, Serializer<?>> custom() {
    return custom;
  }

  /** Returns what converts the values that were stored with an earlier schema. */
  public SchemaVersions versions() {
    return versions;
  }

  /** Opens the snapshot of a task. */
  public Task task(int instance) throws IOException {
    Task task = tasks.get(instance);
    if (task == null) {
      task =
          described(
              new StoredRows(reader, operator.taskName(instance), operator.tasks().get(instance)));
      tasks.put(instance, task);
    }
    return task;
  }

  private static Task described(StoredRows rows) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    Map<String, byte[]> stored = new TreeMap<>();
    RowCursor all = rows.rows(StoredRows.METADATA, new byte[0], new byte[] {-1}, MAX_ROW_BYTES);
    while (all.next()) {
      String row = new String(all.key(), StandardCharsets.UTF_8);
      String name = row.substring(row.indexOf('/') + 1);
      if (row.equals("key")) {
        texts.put(SchemaRows.KEYS, new String(all.value(), StandardCharsets.UTF_8));
      } else if (row.startsWith(SchemaRows.SCHEMA)) {
        texts.put(name, new String(all.value(), StandardCharsets.UTF_8));
      } else if (row.startsWith(SchemaRows.HISTORY)) {
        stored.put(name, all.value());
      }
    }
    SortedMap<String, String> schemas = new TreeMap<>();
    SortedMap<String, SchemaHistory> histories = new TreeMap<>();
    for (Map.Entry<String, String> text : texts.entrySet()) {
      SchemaHistory history = SchemaRows.history(text.getValue(), stored.get(text.getKey()));
      schemas.put(text.getKey(), history.schema());
      if (!history.isEmpty()) {
        histories.put(text.getKey(), history);
      }
    }
    return new Task(rows, schemas.remove(SchemaRows.KEYS), schemas, histories);
  }

  /** Returns the schema of the keys, or nothing if the operator has no keyed state of Cairn. */
  public Optional<String> keySchema() throws IOException {
    for (int instance = 0; instance < operator.tasks().size(); instance++) {
      String schema = task(instance).keySchema();
      if (schema != null) {
        return Optional.of(schema);
      }
    }
    return decoded.keys().map(keys -> keys.type().name());
  }

  /** Returns the codec of the keys. It shows them as bytes if their schema is not recorded. */
  public ValueCodec keys() throws IOException {
    return decoded.keys().isPresent()
        ? DecodedValues.codec(decoded.keys().get().type())
        : ValueCodec.of(keySchema().orElse("?"), custom);
  }

  /**
   * Returns the bytes of a key that a person typed: a scalar as it is, and a record as JSON.
   *
   * @throws InspectException if the operator has no keys, or the text is not one of them
   */
  public byte[] parseKey(String typed) throws IOException {
    Optional<String> schema = keySchema();
    if (!hasReadableKeys()) {
      boolean tables = states().stream().anyMatch(one -> one.kind() == StateLayout.Kind.TABLE);
      throw new InspectException(
          tables
              ? "only Flink can read the keys of "
                  + operator.id()
                  + "; 'cairn state get' decodes them with --flink-home and the job's --jar"
              : "the operator " + operator.id() + " has no keyed state");
    }
    try {
      return decoded.keys().isPresent()
          ? write(decoded.keys().get(), typed)
          : keys().encode(TextNode.valueOf(typed));
    } catch (BadValueException e) {
      throw new InspectException(
          "bad key%s: %s; the keys of %s are of type %s"
              .formatted(
                  e.path().isEmpty() ? "" : " field " + e.path(),
                  e.getMessage(),
                  operator.id(),
                  schema.orElse("bytes")));
    }
  }

  private static byte[] write(TableDecoder.Keys keys, String typed) {
    try {
      return keys.write(DecodedValues.typed(TextNode.valueOf(typed)));
    } catch (IOException | RuntimeException e) {
      throw new BadValueException(String.valueOf(e.getMessage()));
    }
  }

  /** Returns whether the operator has keyed state whose keys a person can type. */
  public boolean hasReadableKeys() throws IOException {
    return keySchema().isPresent()
        || keyedStates().stream().anyMatch(state -> state.kind() != StateLayout.Kind.TABLE);
  }

  /** Returns the states whose rows belong to keys, sorted by name. Outboxes are not among them. */
  public List<StateLayout> keyedStates() throws IOException {
    return states().stream().filter(state -> state.kind() != StateLayout.Kind.BLOCKS).toList();
  }

  /** Returns the keyed states of all tasks, sorted by name. */
  public List<StateLayout> states() throws IOException {
    SortedMap<String, String> schemas = new TreeMap<>();
    for (int instance = 0; instance < operator.tasks().size(); instance++) {
      // Before format level 6, a task could keep an older schema. The longest one reads them all.
      task(instance)
          .schemas()
          .forEach(
              (name, one) -> schemas.merge(name, one, (a, b) -> a.length() >= b.length() ? a : b));
    }
    return layouts(schemas);
  }

  List<StateLayout> layouts(SortedMap<String, String> schemas) {
    return schemas.entrySet().stream()
        .map(state -> new StateLayout(state.getKey(), state.getValue(), custom))
        .filter(state -> !decoded.internal().contains(state.title()))
        .map(this::decodedIfPossible)
        .toList();
  }

  private StateLayout decodedIfPossible(StateLayout state) {
    TableDecoder.Table table = decoded.decoded().get(state.title());
    return table == null
        ? state
        : new DecodedTable(state.name(), table, decoded.keys().orElseThrow().type());
  }

  /** Returns the size of the files that hold a state. */
  public long storedBytes(StateLayout state) throws IOException {
    long bytes = 0;
    for (int instance = 0; instance < operator.tasks().size(); instance++) {
      bytes += task(instance).rows().storedBytes(state.name());
    }
    return bytes;
  }

  /**
   * Returns the rows of one task in a state, without those that a rescale has left behind. Their
   * values have the state's present schema, and no tags.
   */
  public RowCursor rows(String state, int instance) throws IOException {
    return versions.plain(
        state, task(instance).histories().get(state), storedRows(state, instance));
  }

  /** Works like {@link #rows(String, int)}, but returns the values as they are stored. */
  public RowCursor storedRows(String state, int instance) throws IOException {
    return rows(state, instance, MAX_ROW_BYTES);
  }

  private RowCursor rows(String state, int instance, int maxRowBytes) throws IOException {
    KeyGroupRange range =
        KeyGroups.rangeOf(instance, operator.keyGroups(), operator.tasks().size());
    return task(instance)
        .rows()
        .rows(
            state,
            StateLayout.groupStart(range.first()),
            StateLayout.groupStart(range.last() + 1),
            maxRowBytes);
  }

  /** Returns the rows of all tasks in a state. Their order does not depend on the parallelism. */
  public RowCursor rows(String state) throws IOException {
    return allRows(instance -> rows(state, instance));
  }

  /** Works like {@link #rows(String)}, but returns the values as they are stored. */
  public RowCursor storedRows(String state) throws IOException {
    return allRows(instance -> storedRows(state, instance));
  }

  /** Works like {@link #rows(String)}, but may omit the values, and so accepts any size. */
  public RowCursor sizes(String state) throws IOException {
    return allRows(instance -> rows(state, instance, StoredRows.SIZES_ONLY));
  }

  private interface TaskRows {
    RowCursor of(int instance) throws IOException;
  }

  private RowCursor allRows(TaskRows rows) throws IOException {
    return new RowCursor() {
      private int instance;
      private RowCursor current = rows.of(0);

      @Override
      public boolean next() throws IOException {
        while (!current.next()) {
          if (instance + 1 == operator.tasks().size()) {
            return false;
          }
          current = rows.of(++instance);
        }
        return true;
      }

      @Override
      public byte[] key() {
        return current.key();
      }

      @Override
      public byte[] value() {
        return current.value();
      }

      @Override
      public long valueBytes() {
        return current.valueBytes();
      }
    };
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
