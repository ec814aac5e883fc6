package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import java.io.IOException;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.state.CompositeKeySerializationUtils;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Builds the keys of rows in one reused buffer. A row is an entry of the task's key-value store. A
 * row key has Flink's key and namespace as its prefix, and may have a suffix such as a map key. The
 * bytes are the same as in a canonical savepoint, without the key group. If both Flink's key and
 * the namespace have variable lengths, each is followed by its length.
 */
final class KeyBuilder<K> {
  private final TypeSerializer<K> serializer;
  private final StateCatalog catalog;
  private final DataOutputSerializer out = new DataOutputSerializer(RowState.USUAL_BYTES);
  private final RowKey row = new RowKey();
  private int storedGroup;
  private long changes;

  /** The length of the serialized key, or -1 if no key is set. */
  private int keyLength = -1;

  KeyBuilder(TypeSerializer<K> serializer, StateCatalog catalog) {
    this.serializer = serializer;
    this.catalog = catalog;
  }

  TypeSerializer<K> serializer() {
    return serializer;
  }

  /** Returns how often the key has been set. */
  long changes() {
    return changes;
  }

  /** Returns a new builder for the given key, and leaves this builder unchanged. */
  KeyBuilder<K> forKey(K key, TypeSerializer<K> keys) {
    KeyBuilder<K> other = new KeyBuilder<>(keys, catalog);
    other.setKey(key, KeyGroupRangeAssignment.assignToKeyGroup(key, catalog.maxParallelism()));
    return other;
  }

  /** Serializes a key at once, because the operator may change the object later. */
  void setKey(K key, int keyGroup) {
    keyLength = -1;
    changes++;
    out.clear();
    try {
      serializer.serialize(key, out);
    } catch (IOException e) {
      throw new FlinkRuntimeException("cannot serialize a key", e);
    }
    keyLength = out.length();
    storedGroup = catalog.storedGroup(keyGroup);
  }

  /**
   * Returns the row key for the current key and the given namespace, without a suffix. The result
   * is valid until the next call.
   */
  <N> RowKey row(@Nullable N namespace, TypeSerializer<N> namespaces, boolean withLengths)
      throws IOException {
    if (keyLength < 0) {
      throw new IllegalStateException("keyed state was used outside the context of a key");
    }
    out.setPositionUnsafe(keyLength);
    if (withLengths) {
      CompositeKeySerializationUtils.writeVariableIntBytes(keyLength, out);
    }
    CompositeKeySerializationUtils.writeNameSpace(namespace, namespaces, out, withLengths);
    return row.set(storedGroup, out.getSharedBuffer(), 0, out.length(), out.length());
  }

  /** Adds a suffix to the key that {@link #row} has just returned. */
  <T> RowKey withSuffix(T suffix, TypeSerializer<T> suffixes) throws IOException {
    suffixes.serialize(suffix, out);
    return row.set(storedGroup, out.getSharedBuffer(), 0, row.prefixLength(), out.length());
  }
}
