package io.cairn.flink.adapter.state;

import io.cairn.api.bare.HeapShare;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.KeyGroupRange;

/**
 * Finds the tables of one Flink operator, and reads and writes their formats. A table holds one
 * state as sorted key-value entries, called rows. A format records the serializers that wrote the
 * rows.
 *
 * <p>An operator declares a state when it first uses it, which may be late or never in a task. A
 * task records the state's current format only then. After a rescale, the key groups of one task
 * may therefore have a state in different formats, or not at all.
 *
 * <p>All key groups in this class's methods are Flink's. Cairn's number of key groups is Flink's
 * number times a whole factor, and Flink's key group <i>g</i> is stored in Cairn's key group
 * <i>g</i> times that factor.
 */
final class StateCatalog {
  private static final String PREFIX = "flink/";

  /** The end of the name of an empty table whose metadata marks key groups. */
  private static final String OBJECTS = ".objects";

  /**
   * Matches the name of the table that holds an operator's key format. The names of the operator's
   * other tables begin with this name.
   */
  static final Pattern OPERATOR = Pattern.compile(PREFIX + "([0-9a-f]{32})");

  private final RowStore store;
  private final OperatorID operator;
  private final int maxParallelism;
  private final int factor;
  private final ClassLoader loader;

  /** The format of a state in some key groups. */
  record Part(KeyGroupRange range, StateFormat format) {}

  StateCatalog(RowStore store, OperatorID operator, int maxParallelism, ClassLoader loader) {
    if (maxParallelism < 1 || store.keyGroups() % maxParallelism != 0) {
      throw new IllegalArgumentException(
          "the maximum parallelism %d of operator %s does not divide the job's %d key groups"
              .formatted(maxParallelism, operator, store.keyGroups()));
    }
    this.store = store;
    this.operator = operator;
    this.maxParallelism = maxParallelism;
    this.factor = store.keyGroups() / maxParallelism;
    this.loader = loader;
  }

  /**
   * Returns the stored formats of an operator's keys. After a rescale, there is one format for each
   * old task whose key groups this task has inherited.
   */
  static List<KeyFormat> keyFormats(RowStore store, OperatorID operator) throws IOException {
    List<KeyFormat> formats = new ArrayList<>();
    for (TableMetadata metadata : store.open(tableOf(operator)).metadata()) {
      formats.add(KeyFormat.decode(metadata.bytes()));
    }
    return formats;
  }

  List<KeyFormat> keyFormats() throws IOException {
    return keyFormats(store, operator);
  }

  void setKeyFormat(KeyFormat format) {
    store.open(tableOf(operator)).setMetadata(forAll(format.encode()));
  }

  /**
   * Returns whether release 0.4.0 may have written the operator's state, and no job has asked for
   * objects since. That release gave every operator copies, so a job may have come to rely on them.
   */
  boolean expectsCopies() throws IOException {
    return !keyFormats().isEmpty()
        && groupsOf(tableOf(operator) + OBJECTS) < groupsOf(tableOf(operator));
  }

  private int groupsOf(String table) {
    return store.open(table).metadata().stream()
        .mapToInt(one -> one.lastKeyGroup() - one.firstKeyGroup() + 1)
        .sum();
  }

  /** Records that the operator does not {@linkplain #expectsCopies expect copies}. */
  void allowObjects() {
    store.open(tableOf(operator) + OBJECTS).setMetadata(forAll(new byte[] {1}));
  }

  int maxParallelism() {
    return maxParallelism;
  }

  HeapShare newHeapShare() {
    return store.newHeapShare();
  }

  ClassLoader loader() {
    return loader;
  }

  /** Returns the key groups of this task. */
  KeyGroupRange range() {
    return rangeOf(store.firstKeyGroup(), store.lastKeyGroup());
  }

  /** Returns Cairn's key group for one of Flink's. */
  int storedGroup(int keyGroup) {
    return keyGroup * factor;
  }

  /** Returns the sorted names of the stored states and queues. */
  List<String> states() {
    return states(store, operator);
  }

  static List<String> states(RowStore store, OperatorID operator) {
    String prefix = tableOf(operator) + "/";
    return store.names().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .toList();
  }

  Rows rows(String state) {
    return store.open(tableOf(operator) + "/" + state);
  }

  /** Returns a cursor over a state's rows in a range of key groups. */
  RowCursor cursor(String state, KeyGroupRange range, int batchRows) {
    RowKey first = RowKey.firstOf(storedGroup(range.getStartKeyGroup()));
    return rows(state).cursor(first, storedGroup(range.getEndKeyGroup()), batchRows);
  }

  /** Returns a table for temporary rows, which {@link #dropScratch} deletes. */
  Rows scratch() {
    return store.open(tableOf(operator) + ".scratch");
  }

  void dropScratch() {
    store.drop(tableOf(operator) + ".scratch");
  }

  /** Returns the stored formats of a state. The list is empty if the state is not stored. */
  List<Part> parts(String state) throws IOException {
    List<Part> parts = new ArrayList<>();
    for (TableMetadata metadata : rows(state).metadata()) {
      KeyGroupRange range = rangeOf(metadata.firstKeyGroup(), metadata.lastKeyGroup());
      if (range.getNumberOfKeyGroups() > 0) {
        parts.add(new Part(range, StateFormat.decode(metadata.bytes())));
      }
    }
    return parts;
  }

  /** Records a state's format for all key groups of this task. */
  void setFormat(String state, StateFormat format) {
    rows(state).setMetadata(forAll(format.encode()));
  }

  /** Records a state's format for one key group. */
  void setFormat(String state, int keyGroup, StateFormat format) {
    int stored = storedGroup(keyGroup);
    rows(state).setMetadata(new TableMetadata(stored, stored, format.encode()));
  }

  private TableMetadata forAll(byte[] bytes) {
    return new TableMetadata(store.firstKeyGroup(), store.lastKeyGroup(), bytes);
  }

  private KeyGroupRange rangeOf(int firstStored, int lastStored) {
    return KeyGroupRange.of((firstStored + factor - 1) / factor, lastStored / factor);
  }

  static String tableOf(OperatorID operator) {
    return PREFIX + operator.toHexString();
  }
}
