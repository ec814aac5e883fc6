package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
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
 * Implements list state with the behaviour of Flink's heap backend. Adding to a list never reads
 * it. A list that has only grown is written by appending to its row.
 */
final class CachedListState<K, N, E>
    extends CachedState<K, N, List<E>, CachedListState<K, N, E>.Elements>
    implements InternalListState<K, N, E> {

  /** The most elements that wait in memory for a list that nobody reads. */
  private static final int MAX_ADDED = 4_096;

  private static final byte[] NOTHING = {};

  private final TypeSerializer<E> elements;

  CachedListState(Parts<K, N, List<E>> parts, Caching caching) {
    super(parts, caching);
    rows.skipReadCache();
    this.elements = ((ListSerializer<E>) serializer).getElementSerializer();
  }

  final class Elements extends ObjectCache.Entry {
    /** The whole list, or else the elements that must be appended to the row. */
    private List<E> list = new ArrayList<>();

    private boolean isWhole;

    /** Whether the operator has got the list since it was last written back. */
    private boolean isRead;

    /** The row's value as of the last read or write of the whole list, or null if it is unknown. */
    private byte @Nullable [] stored;

    private long size;

    @Override
    void writeBack() throws IOException {
      out.clear();
      for (E element : list) {
        out.write(RowListState.DELIMITER);
        elements.serialize(element, out);
      }
      if (isWhole) {
        writeWhole();
      } else if (!list.isEmpty()) {
        list.clear();
        setSize(0);
        appendOutput(row(view));
      }
    }

    private void writeWhole() throws IOException {
      byte[] before = stored;
      if (isOutput(before)) {
        return;
      }
      byte[] now = out.getCopyOfBuffer();
      stored = now;
      setSize(now.length);
      if (now.length == 0) {
        rows.delete(row(view));
      } else if (before != null
          && before.length > 0
          && !hasTtl()
          && Arrays.mismatch(before, now) == before.length) {
        rows.append(row(view), now, before.length, now.length - before.length);
      } else {
        writeBackOutput(row(view));
      }
    }

    @Override
    void settle() {
      isRead = false;
    }

    private void setSize(long serializedBytes) {
      size = serializedBytes;
      cache.resize(this, heapBytes(list.size(), size) + (isWhole && !isWatched ? size : 0));
    }

    private void changed(long serializedBytes) {
      setSize(serializedBytes);
      cache.setPending(this, 1, size);
    }

    private void load() throws IOException {
      ByteRange row = rows.get(row(view));
      byte[] bytes = row == null ? NOTHING : row.toByteArray();
      if (bytes.length > 0) {
        List<E> added = list;
        list = new ArrayList<>();
        for (DataInputDeserializer in = input(bytes, 0, bytes.length); in.skipBytes(1) == 1; ) {
          list.add(elements.deserialize(in));
        }
        list.addAll(added);
      }
      stored = bytes;
      isWhole = true;
      setSize(size + bytes.length);
    }
  }

  @Override
  Elements newEntry() {
    return new Elements();
  }

  @Override
  public @Nullable Iterable<E> get() throws IOException {
    return getInternal();
  }

  /** Returns the list itself, so that a change to it counts. */
  @Override
  public @Nullable List<E> getInternal() throws IOException {
    Elements entry = entry();
    if (!entry.isWhole) {
      entry.load();
    }
    if (entry.list.isEmpty()) {
      return null;
    }
    entry.isRead = true;
    cache.setPending(entry, 1, entry.size);
    return entry.list;
  }

  @Override
  public void add(E element) throws IOException {
    Objects.requireNonNull(element, "a list state cannot hold null");
    Elements entry = entry();
    if (entry.isWhole && !entry.isRead && entry.list.size() >= MAX_ADDED) {
      entry.writeBack();
      entry.list = new ArrayList<>();
      entry.isWhole = false;
      entry.stored = null;
      entry.size = 0;
    } else if (!entry.isWhole && entry.list.size() >= MAX_ADDED) {
      entry.writeBack();
    }
    entry.list.add(element);
    entry.changed(entry.size + estimate(element, elements));
  }

  @Override
  public void addAll(List<E> added) throws IOException {
    for (E element :
        new ArrayList<>(Objects.requireNonNull(added, "the list for a list state is null"))) {
      add(element);
    }
  }

  @Override
  public void update(List<E> list) {
    updateInternal(
        new ArrayList<>(Objects.requireNonNull(list, "the list for a list state is null")));
  }

  @Override
  public void updateInternal(List<E> list) {
    if (list.isEmpty()) {
      clear();
      return;
    }
    for (E element : list) {
      Objects.requireNonNull(element, "a list state cannot hold null");
    }
    Elements entry = entry();
    entry.list = list;
    entry.isWhole = true;
    entry.changed((long) list.size() * estimate(list.get(list.size() - 1), elements));
  }

  @Override
  public void clear() {
    Elements entry = entry();
    if (entry.stored == null || entry.stored.length > 0) {
      rows.delete(entry.row(view));
    }
    entry.list = List.of();
    entry.stored = null;
    cache.remove(entry);
  }

  @Override
  public void mergeNamespaces(N target, @Nullable Collection<N> sources) throws IOException {
    N current = namespace();
    for (N source : sources == null ? List.<N>of() : sources) {
      setCurrentNamespace(source);
      List<E> moved = getInternal();
      clear();
      if (moved != null) {
        setCurrentNamespace(target);
        addAll(moved);
      }
    }
    setCurrentNamespace(current);
  }

  @Override
  byte @Nullable [] serialized(RowKey row) {
    ByteRange stored = rows.get(row);
    return stored == null ? null : RowListState.toCanonical(stored);
  }
}
