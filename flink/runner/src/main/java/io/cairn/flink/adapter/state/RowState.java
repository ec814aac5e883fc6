package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import java.io.IOException;
import java.util.Arrays;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.queryablestate.client.state.serialization.KvStateSerializer;
import org.apache.flink.runtime.state.CompositeKeySerializationUtils;
import org.apache.flink.runtime.state.internal.InternalKvState;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * The part that all kinds of keyed state have in common: their table, the current namespace, and
 * buffers for serializing. A table is a sorted collection of key-value entries, called rows.
 *
 * @param <V> the type of the whole state of one key and namespace, such as a list
 */
abstract class RowState<K, N, V> implements InternalKvState<K, N, V> {

  /** The first size of a buffer for a key or a value. */
  static final int USUAL_BYTES = 128;

  /** The largest output buffer that is kept, because no memory budget counts that buffer. */
  private static final int KEPT_BYTES = 32 << 10;

  final Rows rows;
  final KeyBuilder<K> keys;
  final TypeSerializer<V> serializer;
  DataOutputSerializer out = new DataOutputSerializer(USUAL_BYTES);

  private final DataInputDeserializer in = new DataInputDeserializer();
  private final TypeSerializer<N> namespaces;
  private final boolean withLengths;
  private final @Nullable TtlSweep sweep;
  private @Nullable N namespace;

  /**
   * The constructor arguments of a state. The sweep deletes expired rows, and is null if they need
   * not be deleted.
   */
  record Parts<K, N, V>(
      String name,
      Rows rows,
      KeyBuilder<K> keys,
      TypeSerializer<N> namespaces,
      TypeSerializer<V> serializer,
      @Nullable TtlSweep sweep) {}

  RowState(Parts<K, N, V> parts) {
    this.rows = parts.rows();
    this.keys = parts.keys();
    this.namespaces = parts.namespaces();
    this.serializer = parts.serializer();
    this.sweep = parts.sweep();
    this.withLengths =
        CompositeKeySerializationUtils.isAmbiguousKeyPossible(keys.serializer(), namespaces);
  }

  @Override
  public final TypeSerializer<K> getKeySerializer() {
    return keys.serializer();
  }

  @Override
  public final TypeSerializer<N> getNamespaceSerializer() {
    return namespaces;
  }

  @Override
  public final TypeSerializer<V> getValueSerializer() {
    return serializer;
  }

  @Override
  public void setCurrentNamespace(N namespace) {
    this.namespace = namespace;
  }

  @SuppressWarnings("NullAway") // Flink sets a namespace before it uses a state.
  final N namespace() {
    return namespace;
  }

  /** Returns whether expired rows, and expired elements of lists, may vanish at any time. */
  final boolean hasTtl() {
    return sweep != null;
  }

  /** Returns whether {@link #out} holds these bytes. */
  final boolean isOutput(byte @Nullable [] bytes) {
    return bytes != null
        && Arrays.equals(bytes, 0, bytes.length, out.getSharedBuffer(), 0, out.length());
  }

  /** Returns the state that has this one's entries in the cache, or else this one. */
  RowState<K, N, V> owner() {
    return this;
  }

  @Override
  public void clear() {
    rows.delete(row());
  }

  /**
   * Returns the {@link RowKey} for Flink's current key and namespace. The result is valid until the
   * next call.
   */
  final RowKey row() {
    try {
      return keys.row(namespace, namespaces, withLengths);
    } catch (IOException e) {
      throw new FlinkRuntimeException("cannot serialize a namespace", e);
    }
  }

  /** Returns the state's input buffer, which then holds the given bytes. */
  final DataInputDeserializer input(byte[] bytes, int offset, int length) {
    in.setBuffer(bytes, offset, length);
    return in;
  }

  final DataInputDeserializer input(ByteRange bytes) {
    return input(bytes.array(), bytes.offset(), bytes.length());
  }

  /** Lets go of the input's array, which may hold many other rows. */
  final void releaseInput() {
    in.releaseArrays();
  }

  /** Replaces {@link #out} if a large value has made it grow. */
  final void releaseOutput() {
    if (out.getSharedBuffer().length > KEPT_BYTES) {
      out = new DataOutputSerializer(USUAL_BYTES);
    }
  }

  /** Returns the value of the current row, or null if there is no such row. */
  @Nullable V read() throws IOException {
    ByteRange stored = rows.get(row());
    V value = stored == null ? null : serializer.deserialize(input(stored));
    releaseInput();
    return value;
  }

  /** Sets the value of the current row. */
  void write(@Nullable V value) throws IOException {
    out.clear();
    serializer.serialize(value, out);
    putOutput(row());
  }

  /** Sets a row's value to the content of {@link #out}. */
  final void putOutput(RowKey row) throws IOException {
    rows.put(row, out.getSharedBuffer(), 0, out.length());
    releaseOutput();
    written();
  }

  /** Appends the content of {@link #out} to a row's value. */
  final void appendOutput(RowKey row) throws IOException {
    rows.append(row, out.getSharedBuffer(), 0, out.length());
    releaseOutput();
    written();
  }

  /** Lets the search for expired rows keep pace with the writes. */
  final void written() throws IOException {
    if (sweep != null) {
      sweep.written();
    }
  }

  /**
   * Returns the serialized state of any key and namespace. Flink's queryable state would call this
   * method from other threads, but Cairn serves no queries. Only the task's thread may call it.
   */
  @Override
  public final byte @Nullable [] getSerializedValue(
      byte[] keyAndNamespace,
      TypeSerializer<K> keySerializer,
      TypeSerializer<N> namespaceSerializer,
      TypeSerializer<V> valueSerializer)
      throws IOException {
    if (owner() instanceof CachedState<?, ?, ?, ?> cached) {
      cached.cache.writeBack();
    }
    Tuple2<K, N> wanted =
        KvStateSerializer.deserializeKeyAndNamespace(
            keyAndNamespace, keySerializer, namespaceSerializer);
    return serialized(
        keys.forKey(wanted.f0, keySerializer).row(wanted.f1, namespaceSerializer, withLengths));
  }

  /** Returns the state with the given prefix in the form of Flink's queryable state, or null. */
  byte @Nullable [] serialized(RowKey row) throws IOException {
    ByteRange stored = rows.get(row);
    if (stored == null) {
      return null;
    }
    return this instanceof ListState ? RowListState.toCanonical(stored) : stored.toByteArray();
  }

  /** Returns null, which turns off Flink's incremental cleanup. {@link TtlSweep} does that work. */
  @Override
  public final @Nullable StateIncrementalVisitor<K, N, V> getStateIncrementalVisitor(int records) {
    return null;
  }
}
