package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import io.cairn.flink.adapter.bytes.Rope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.TypeSerializerSchemaCompatibility;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializerSnapshot;
import org.apache.flink.runtime.state.StateSerializerProvider;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.CommonSerializerKeys;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.apache.flink.util.StateMigrationException;

/**
 * Compares the serializers that an operator declares with the snapshots of the serializers that
 * wrote its stored state. Flink's serializers decide whether they read the old bytes as they are,
 * after a reconfiguration, or only after a migration. This class does that migration by rewriting
 * the state's rows (its stored key-value entries).
 */
final class SerializerUpgrade {
  private static final int BATCH_ROWS = 1_024;

  private final StateCatalog catalog;
  private final String operator;
  private final TtlTimeProvider clock;
  private final boolean mapKeysEvolve;

  /**
   * Creates an instance.
   *
   * @param operator describes the operator in messages
   * @param clock gives values their timestamp if a state gets a TTL
   * @param mapKeysEvolve whether the keys of maps may need a migration, as on Flink's heap backend
   */
  SerializerUpgrade(
      StateCatalog catalog, String operator, TtlTimeProvider clock, boolean mapKeysEvolve) {
    this.mapKeysEvolve = mapKeysEvolve;
    this.catalog = catalog;
    this.operator = operator;
    this.clock = clock;
  }

  /** Returns the serializer to use for the keys. */
  <K> TypeSerializer<K> keys(TypeSerializer<K> declared)
      throws IOException, StateMigrationException {
    TypeSerializer<K> serializer = declared;
    for (KeyFormat stored : catalog.keyFormats()) {
      if (stored.maxParallelism() != catalog.maxParallelism()) {
        throw new StateMigrationException(
            ("operator %s has the maximum parallelism %d, but its keyed state was written with %d;"
                    + " set the old maximum parallelism")
                .formatted(operator, catalog.maxParallelism(), stored.maxParallelism()));
      }
      serializer = unmigrated("its keys", serializer, stored.read(catalog.loader()));
    }
    return serializer;
  }

  /** Checks that a stored state has the declared kind, such as LIST. A new state always passes. */
  void checkKind(String state, String kind) throws IOException, StateMigrationException {
    for (StateCatalog.Part part : catalog.parts(state)) {
      String stored = StateFormat.kindOf(part.format().read(catalog.loader()));
      if (!stored.equals(kind)) {
        throw new StateMigrationException(
            "operator %s declares state '%s' as %s, but it is stored as %s; give it another name"
                .formatted(operator, state, kind, stored));
      }
    }
  }

  /** Returns the serializer to use for the namespaces of a state. */
  <N> TypeSerializer<N> namespaces(String state, TypeSerializer<N> declared)
      throws IOException, StateMigrationException {
    TypeSerializer<N> serializer = declared;
    for (StateCatalog.Part part : catalog.parts(state)) {
      serializer =
          unmigrated(
              "the namespaces of state '" + state + "'",
              serializer,
              part.format().read(CommonSerializerKeys.NAMESPACE_SERIALIZER, catalog.loader()));
    }
    return serializer;
  }

  /** Upgrades a serializer whose bytes are part of the rows' keys, and so cannot be migrated. */
  private <T> TypeSerializer<T> unmigrated(
      String what, TypeSerializer<T> serializer, TypeSerializerSnapshot<T> stored)
      throws StateMigrationException {
    TypeSerializerSchemaCompatibility<T> result = compare(serializer, stored);
    if (result.isCompatibleAsIs()) {
      return serializer;
    }
    if (result.isCompatibleWithReconfiguredSerializer()) {
      return result.getReconfiguredSerializer();
    }
    throw incompatible(what, serializer);
  }

  /**
   * Returns the serializer to use for the values of a state or the elements of a queue, and
   * migrates the stored rows to it if necessary. The caller must then record the new format.
   */
  <V> TypeSerializer<V> values(String state, TypeSerializer<V> declared)
      throws IOException, StateMigrationException {
    List<StateCatalog.Part> parts = catalog.parts(state);
    TypeSerializer<V> serializer = declared;
    StateFormat adopted = null;
    for (int i = 0; i < parts.size() && adopted == null; i++) {
      TypeSerializerSchemaCompatibility<V> result = compare(declared, parts.get(i).format());
      if (result.isCompatibleWithReconfiguredSerializer()) {
        serializer = result.getReconfiguredSerializer();
        adopted = parts.get(i).format();
      }
    }
    List<Map.Entry<StateCatalog.Part, RowConversion>> migrations = new ArrayList<>();
    for (StateCatalog.Part part : parts) {
      if (adopted == null || !adopted.isSameAs(part.format())) {
        conversion(state, part.format(), serializer)
            .ifPresent(conversion -> migrations.add(Map.entry(part, conversion)));
      }
    }
    for (Map.Entry<StateCatalog.Part, RowConversion> migration : migrations) {
      migrate(state, migration.getKey(), migration.getValue());
    }
    return serializer;
  }

  /**
   * Returns the conversion that lets a serializer read stored rows. The result is empty if the
   * serializer can read the rows as they are.
   */
  <V> Optional<RowConversion> conversion(
      String state, StateFormat stored, TypeSerializer<V> serializer)
      throws IOException, StateMigrationException {
    TypeSerializerSchemaCompatibility<V> result = compare(serializer, stored);
    if (result.isCompatibleAsIs()
        || (result.isCompatibleWithReconfiguredSerializer()
            && haveSameSnapshot(serializer, result.getReconfiguredSerializer()))) {
      return Optional.empty();
    }
    if (result.isIncompatible()) {
      throw incompatible("state '" + state + "'", serializer);
    }
    TypeSerializerSnapshot<V> old =
        stored.read(CommonSerializerKeys.VALUE_SERIALIZER, catalog.loader());
    if (!mapKeysEvolve
        && stored.layout() == StateFormat.Layout.MAP
        && result.isCompatibleAfterMigration()) {
      checkMapKeys(state, (MapSerializer<?, ?>) serializer, (MapSerializerSnapshot<?, ?>) old);
    }
    return Optional.of(
        new RowConversion(state, stored.layout(), old.restoreSerializer(), serializer, clock));
  }

  @SuppressWarnings("unchecked") // The comparison finds out whether the types are the same.
  private <T> void checkMapKeys(
      String state, MapSerializer<T, ?> serializer, MapSerializerSnapshot<?, ?> stored)
      throws StateMigrationException {
    TypeSerializer<T> keys = serializer.getKeySerializer();
    if (!compare(keys, (TypeSerializerSnapshot<T>) stored.getKeySerializerSnapshot())
        .isCompatibleAsIs()) {
      throw incompatible("the map keys of state '" + state + "'", keys);
    }
  }

  private void migrate(String state, StateCatalog.Part part, RowConversion conversion)
      throws StateMigrationException {
    Rows rows = catalog.rows(state);
    // The cursor could meet a row twice if its key changes, so such rows go to a temporary table.
    Rows scratch = null;
    RowCursor cursor = catalog.cursor(state, part.range(), BATCH_ROWS);
    while (cursor.next()) {
      conversion.convert(cursor.key(), cursor.value(), Rope.CHUNK_BYTES);
      if (conversion.hasMoved()) {
        scratch = scratch == null ? catalog.scratch() : scratch;
        put(scratch, conversion.key(), conversion.value());
        rows.delete(cursor.key());
      } else {
        put(rows, conversion.key(), conversion.value());
        while (conversion.convertMore(Rope.CHUNK_BYTES)) {
          ByteRange more = conversion.value();
          rows.append(conversion.key(), more.array(), more.offset(), more.length());
        }
      }
    }
    if (scratch != null) {
      RowKey first = RowKey.firstOf(catalog.storedGroup(part.range().getStartKeyGroup()));
      int last = catalog.storedGroup(part.range().getEndKeyGroup());
      for (RowCursor moved = scratch.cursor(first, last, BATCH_ROWS); moved.next(); ) {
        put(rows, moved.key(), moved.value());
      }
      catalog.dropScratch();
    }
  }

  private static void put(Rows rows, RowKey key, ByteRange value) {
    rows.put(key, value.array(), value.offset(), value.length());
  }

  private <V> TypeSerializerSchemaCompatibility<V> compare(
      TypeSerializer<V> serializer, StateFormat stored) throws IOException {
    return compare(
        serializer, stored.<V>read(CommonSerializerKeys.VALUE_SERIALIZER, catalog.loader()));
  }

  /** Compares in Flink's way, which also allows a state to gain or lose its TTL. */
  private static <T> TypeSerializerSchemaCompatibility<T> compare(
      TypeSerializer<T> serializer, TypeSerializerSnapshot<T> stored) {
    return StateSerializerProvider.fromPreviousSerializerSnapshot(stored)
        .registerNewSerializerForRestoredState(serializer);
  }

  private static boolean haveSameSnapshot(TypeSerializer<?> one, TypeSerializer<?> other)
      throws IOException {
    return Arrays.equals(
        KeyFormat.bytesOf(one.snapshotConfiguration()),
        KeyFormat.bytesOf(other.snapshotConfiguration()));
  }

  private StateMigrationException incompatible(String what, TypeSerializer<?> serializer) {
    return new StateMigrationException(
        ("operator %s cannot read %s with the new serializer %s; use the old type, or start"
                + " without the operator's state")
            .formatted(operator, what, serializer.getClass().getName()));
  }
}
