package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.runtime.state.internal.InternalListState;
import org.jspecify.annotations.Nullable;

/**
 * Implements list state with one row for each key and namespace. A row is an entry of the task's
 * key-value store. An element is appended without reading the row. A canonical savepoint has a
 * comma between two elements. Here a comma also precedes the first element, because an append does
 * not know whether the list is empty.
 */
final class RowListState<K, N, E> extends RowState<K, N, List<E>>
    implements InternalListState<K, N, E> {

  /** The byte before each element. */
  static final byte DELIMITER = ',';

  private final TypeSerializer<E> elements;

  RowListState(Parts<K, N, List<E>> parts) {
    super(parts);
    this.elements = ((ListSerializer<E>) serializer).getElementSerializer();
  }

  /** Returns a row's value as it is in a canonical savepoint. */
  static byte[] toCanonical(ByteRange stored) {
    int end = stored.offset() + stored.length();
    return Arrays.copyOfRange(stored.array(), Math.min(stored.offset() + 1, end), end);
  }

  /** Returns the row's value for a list from a canonical savepoint. */
  static byte[] fromCanonical(byte[] list) {
    return list.length == 0
        ? list
        : ByteBuffer.allocate(1 + list.length).put(DELIMITER).put(list).array();
  }

  @Override
  public @Nullable Iterable<E> get() throws IOException {
    return getInternal();
  }

  @Override
  public @Nullable List<E> getInternal() throws IOException {
    ByteRange stored = rows.get(row());
    List<E> list = stored == null ? null : read(input(stored), elements);
    releaseInput();
    return list;
  }

  /** Deserializes a row's value. */
  static <E> List<E> read(DataInputDeserializer in, TypeSerializer<E> elements) throws IOException {
    List<E> list = new ArrayList<>();
    while (in.skipBytes(1) == 1) {
      list.add(elements.deserialize(in));
    }
    return list;
  }

  @Override
  public void add(E element) throws IOException {
    out.clear();
    serialize(element);
    appendOutput(row());
  }

  @Override
  public void addAll(List<E> added) throws IOException {
    if (serializeAll(added)) {
      appendOutput(row());
    }
  }

  @Override
  public void update(List<E> list) throws IOException {
    if (serializeAll(list)) {
      putOutput(row());
    } else {
      clear();
    }
  }

  @Override
  public void updateInternal(List<E> list) throws IOException {
    update(list);
  }

  @Override
  public void mergeNamespaces(N target, @Nullable Collection<N> sources) throws IOException {
    if (sources == null || sources.isEmpty()) {
      return;
    }
    setCurrentNamespace(target);
    RowKey merged = row().copy();
    for (N source : sources) {
      if (source != null) {
        setCurrentNamespace(source);
        ByteRange stored = rows.get(row());
        if (stored != null) {
          out.clear();
          out.write(stored.array(), stored.offset(), stored.length());
          clear();
          appendOutput(merged);
        }
      }
    }
  }

  /** Fills {@link #out} with elements, and returns whether there are any. */
  private boolean serializeAll(List<E> list) throws IOException {
    out.clear();
    for (E element : Objects.requireNonNull(list, "the list for a list state is null")) {
      serialize(element);
    }
    return out.length() > 0;
  }

  private void serialize(E element) throws IOException {
    Objects.requireNonNull(element, "a list state cannot hold null");
    out.write(DELIMITER);
    elements.serialize(element, out);
  }
}
