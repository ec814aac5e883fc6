package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshotSerializationUtil;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.CompositeKeySerializationUtils;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyValueStateIterator;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.CommonSerializerKeys;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshotReadersWriters;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.apache.flink.util.StateMigrationException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keyed state of one operator in one task as the entries of a canonical savepoint. Such a
 * savepoint has one format for each state. If a state is stored in several formats because its
 * serializer has changed, its entries are converted to the newest format.
 */
public final class KeyedStateReader {
  private static final int BATCH_ROWS = 4_096;

  private final StateCatalog catalog;
  private final SerializerUpgrade upgrade;
  private final KeyFormat keys;
  private final List<Stored> states = new ArrayList<>();

  private record Stored(String name, List<StateCatalog.Part> parts, StateFormat newest) {}

  KeyedStateReader(StateCatalog catalog, OperatorID operator, KeyFormat keys) throws IOException {
    this.catalog = catalog;
    this.upgrade =
        new SerializerUpgrade(
            catalog, operator.toString(), TtlTimeProvider.DEFAULT, /* mapKeysEvolve= */ true);
    this.keys = keys;
    for (String name : catalog.states()) {
      List<StateCatalog.Part> parts = catalog.parts(name);
      parts.stream()
          .map(StateCatalog.Part::format)
          .max(Comparator.comparingLong(StateFormat::sinceMillis))
          .ifPresent(newest -> states.add(new Stored(name, parts, newest)));
    }
  }

  /** Returns the operator's number of key groups. */
  public int maxParallelism() {
    return catalog.maxParallelism();
  }

  /** Returns the key groups that the task owns. */
  public KeyGroupRange keyGroupRange() {
    return catalog.range();
  }

  /**
   * Returns the snapshot of the key serializer, as {@link TypeSerializerSnapshotSerializationUtil}
   * writes it.
   */
  public byte[] rawKeySerializer() {
    return keys.snapshot().clone();
  }

  /** Returns the states and queues. The index of each is its id in the {@link #entries}. */
  public List<StateMetaInfoSnapshot> states() throws IOException {
    List<StateMetaInfoSnapshot> snapshots = new ArrayList<>();
    for (Stored state : states) {
      snapshots.add(state.newest().read(catalog.loader()));
    }
    return snapshots;
  }

  /** Returns the {@link #states} as {@link StateMetaInfoSnapshotReadersWriters} writes them. */
  public List<byte[]> rawStates() {
    return states.stream().map(state -> state.newest().snapshot().clone()).toList();
  }

  /**
   * Returns all entries, ordered by key group and then by state. The iterator starts at the first
   * entry.
   */
  public KeyValueStateIterator entries() throws IOException {
    Entries entries = new Entries();
    entries.next();
    return entries;
  }

  private final class Entries implements KeyValueStateIterator {
    private final int groupBytes =
        CompositeKeySerializationUtils.computeRequiredBytesInKeyGroupPrefix(maxParallelism());
    private final Map<StateFormat, Optional<RowConversion>> conversions = new HashMap<>();
    private int group = keyGroupRange().getStartKeyGroup();
    private int state = -1;
    private @Nullable RowCursor cursor;
    private @Nullable RowConversion conversion;
    private byte[] key = {};
    private byte[] value = {};
    private boolean isValid;
    private boolean isNewGroup;
    private boolean isNewState;

    @Override
    public void next() throws IOException {
      int groupBefore = isValid ? group : -1;
      isNewState = false;
      isValid = false;
      try {
        while (cursor == null || !cursor.next()) {
          if (!nextCursor()) {
            return;
          }
          isNewState = true;
        }
        if (conversion == null) {
          take(cursor.key(), cursor.value());
        } else {
          conversion.convert(cursor.key(), cursor.value());
          take(conversion.key(), conversion.value());
        }
      } catch (StateMigrationException e) {
        throw new IOException(e.getMessage(), e);
      }
      isNewGroup = group != groupBefore;
      isValid = true;
    }

    /** Moves to the next state or key group. Returns false if there is none. */
    private boolean nextCursor() throws IOException, StateMigrationException {
      if (state + 1 < states.size()) {
        state++;
      } else if (group < keyGroupRange().getEndKeyGroup() && !states.isEmpty()) {
        group++;
        state = 0;
      } else {
        return false;
      }
      Stored stored = states.get(state);
      cursor = catalog.cursor(stored.name(), KeyGroupRange.of(group, group), BATCH_ROWS);
      conversion = null;
      for (StateCatalog.Part part : stored.parts()) {
        if (part.range().contains(group) && !part.format().isSameAs(stored.newest())) {
          conversion = conversion(stored, part.format()).orElse(null);
        }
      }
      return true;
    }

    private Optional<RowConversion> conversion(Stored stored, StateFormat from)
        throws IOException, StateMigrationException {
      Optional<RowConversion> known = conversions.get(from);
      if (known == null) {
        TypeSerializer<?> newest =
            stored
                .newest()
                .read(CommonSerializerKeys.VALUE_SERIALIZER, catalog.loader())
                .restoreSerializer();
        known = upgrade.conversion(stored.name(), from, newest);
        conversions.put(from, known);
      }
      return known;
    }

    private void take(RowKey row, ByteRange bytes) {
      key = new byte[groupBytes + row.length()];
      for (int i = 0; i < groupBytes; i++) {
        key[i] = (byte) (group >>> (Byte.SIZE * (groupBytes - 1 - i)));
      }
      System.arraycopy(row.array(), row.offset(), key, groupBytes, row.length());
      boolean isList = states.get(state).newest().layout() == StateFormat.Layout.LIST;
      value = isList ? RowListState.toCanonical(bytes) : bytes.toByteArray();
    }

    @Override
    public int keyGroup() {
      return group;
    }

    @Override
    public byte[] key() {
      return key;
    }

    @Override
    public byte[] value() {
      return value;
    }

    @Override
    public int kvStateId() {
      return state;
    }

    @Override
    public boolean isNewKeyValueState() {
      return isNewState;
    }

    @Override
    public boolean isNewKeyGroup() {
      return isNewGroup;
    }

    @Override
    public boolean isValid() {
      return isValid;
    }

    @Override
    public void close() {}
  }
}
