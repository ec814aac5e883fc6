package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import io.cairn.flink.adapter.bytes.Rope;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.runtime.state.CompositeKeySerializationUtils;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.CommonSerializerKeys;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of a canonical savepoint into the key-value tables that hold one operator's
 * keyed state. The writer buffers nothing, so it need not be closed.
 */
public final class KeyedStateWriter {
  private final StateCatalog catalog;
  private final KeyFormat keys;
  private final int groupBytes;

  KeyedStateWriter(StateCatalog catalog, KeyFormat keys) {
    this.catalog = catalog;
    this.keys = keys;
    this.groupBytes =
        CompositeKeySerializationUtils.computeRequiredBytesInKeyGroupPrefix(keys.maxParallelism());
  }

  /** Returns the key groups that the task owns. Entries of other key groups are refused. */
  public KeyGroupRange keyGroupRange() {
    return catalog.range();
  }

  /**
   * Declares a state or a timer queue. The same state may be declared several times, for the
   * entries of other key groups, even with other serializers.
   */
  public Entries declare(StateMetaInfoSnapshot state) throws IOException {
    StateFormat format = StateFormat.of(state);
    List<StateCatalog.Part> parts = catalog.parts(state.getName());
    if (catalog.keyFormats().isEmpty()) {
      catalog.setKeyFormat(keys);
      catalog.allowObjects();
    }
    if (parts.isEmpty()) {
      catalog.setFormat(state.getName(), format);
    }
    boolean isRecorded = parts.stream().allMatch(part -> part.format().isSameAs(format));
    return new Entries(state.getName(), format, isRecorded);
  }

  /** Takes the entries of one state or queue. */
  public final class Entries {
    private final String state;
    private final StateFormat format;
    private final Rows rows;
    private final boolean isFormatRecorded;
    private final RowKey row = new RowKey();
    private final DataInputDeserializer in = new DataInputDeserializer();
    private @Nullable TypeSerializer<?> keySerializer;
    private @Nullable TypeSerializer<?> namespaces;
    private int lastGroup = -1;

    private Entries(String state, StateFormat format, boolean isFormatRecorded) {
      this.state = state;
      this.format = format;
      this.rows = catalog.rows(state);
      this.isFormatRecorded = isFormatRecorded;
    }

    /** Writes an entry, whose key begins with its key group. */
    public void add(byte[] key, byte[] value) throws IOException {
      int group = 0;
      for (int i = 0; i < groupBytes; i++) {
        group = group << Byte.SIZE | Byte.toUnsignedInt(key[i]);
      }
      if (!isFormatRecorded && group != lastGroup) {
        catalog.setFormat(state, group, format);
        lastGroup = group;
      }
      int length = key.length - groupBytes;
      int prefixLength =
          switch (format.layout()) {
            case VALUE, LIST -> length;
            case MAP -> mapPrefixLength(key);
            case QUEUE -> 0;
          };
      row.set(catalog.storedGroup(group), key, groupBytes, prefixLength, length);
      if (format.layout() != StateFormat.Layout.LIST) {
        rows.put(row, value, 0, value.length);
        return;
      }
      int first = Math.min(value.length, Rope.CHUNK_BYTES);
      byte[] stored = RowListState.fromCanonical(Arrays.copyOf(value, first));
      rows.put(row, stored, 0, stored.length);
      Rope.of(value).slice(first, value.length).forEachChunk(this::extend);
    }

    /** Appends bytes to the list that was added last. */
    public void extend(byte[] more) {
      rows.append(row, more, 0, more.length);
    }

    /** Finds where the map key begins, which takes deserializing the key and the namespace. */
    private int mapPrefixLength(byte[] key) throws IOException {
      if (keySerializer == null || namespaces == null) {
        keySerializer = keys.read(catalog.loader()).restoreSerializer();
        namespaces =
            format
                .read(CommonSerializerKeys.NAMESPACE_SERIALIZER, catalog.loader())
                .restoreSerializer();
      }
      boolean withLengths =
          CompositeKeySerializationUtils.isAmbiguousKeyPossible(keySerializer, namespaces);
      in.setBuffer(key, groupBytes, key.length - groupBytes);
      CompositeKeySerializationUtils.readKey(keySerializer, in, withLengths);
      CompositeKeySerializationUtils.readNamespace(namespaces, in, withLengths);
      return in.getPosition() - groupBytes;
    }
  }
}
