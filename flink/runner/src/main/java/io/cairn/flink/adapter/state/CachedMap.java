package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * The map of one key and namespace in a {@link CachedMapState}. A small map is read as a whole into
 * a {@link HashMap}, so its keys are compared by {@code equals}. Of a larger map, only the recently
 * used entries are in memory, and the others are found by their bytes.
 */
final class CachedMap<U, V> extends ObjectCache.Entry {

  /** The most entries of one map that are in memory. */
  static final int MAX_SLOTS = 4_096;

  /** A map whose rows have more bytes is not read as a whole either. */
  private static final int MAX_WHOLE_BYTES = 4 << 20;

  private static final int BATCH_ROWS = 128;
  private static final int UNLISTED = -1;

  private final CachedMapState<?, ?, U, V> state;
  private final Map<U, Slot> slots = new HashMap<>();

  /** The entries that may differ from their rows. */
  private final List<Slot> listed = new ArrayList<>();

  private boolean isLoaded;
  private boolean isWhole;

  /** Whether a cursor may have rows that have been deleted or changed, and are not in memory. */
  private boolean mayHaveRewritten;

  private int uses;
  private long size;

  CachedMap(CachedMapState<?, ?, U, V> state) {
    this.state = state;
  }

  private byte[] rowOf(U key) throws IOException {
    state.out.clear();
    state.out.write(prefix);
    state.mapKeys.serialize(key, state.out);
    return state.out.getCopyOfBuffer();
  }

  @Override
  void writeBack() throws IOException {
    for (Slot slot : listed) {
      slot.writeBack();
    }
    resized();
  }

  @Override
  void settle() {
    listed.forEach(slot -> slot.listedAt = UNLISTED);
    listed.clear();
  }

  private void resized() {
    state.cache.resize(this, state.heapBytes(3 * slots.size() + 1, size));
  }

  private void list(Slot slot) {
    slot.lastUse = ++uses;
    if (slot.listedAt == UNLISTED && isCached()) {
      slot.listedAt = listed.size();
      listed.add(slot);
      state.cache.setPending(this, listed.size(), (long) listed.size() * slot.size);
    }
  }

  private void load() throws IOException {
    isLoaded = true;
    isWhole = true;
    for (RowCursor cursor = state.rows.prefixCursor(row(state.view), BATCH_ROWS); cursor.next(); ) {
      if (slots.size() == MAX_SLOTS || size > MAX_WHOLE_BYTES) {
        isWhole = false;
        break;
      }
      var unused = read(cursor.key(), cursor.value());
    }
    resized();
  }

  /** Returns the entry of a row. If the map has one in memory, that one is at least as new. */
  private Slot read(RowKey row, ByteRange value) throws IOException {
    byte[] bytes = Arrays.copyOfRange(row.array(), row.offset(), row.offset() + row.length());
    U key =
        state.mapKeys.deserialize(state.input(bytes, prefix.length, bytes.length - prefix.length));
    Slot slot = slots.get(key);
    if (slot == null) {
      slot = new Slot(key);
      DataInputDeserializer in = state.input(value);
      slot.value = in.readBoolean() ? null : state.values.deserialize(in);
      slot.stored = state.mayChangeUnseen ? value.toByteArray() : null;
      slot.row = bytes;
      slot.setSize(bytes.length + value.length());
      slots.put(key, slot);
    } else if (slot.row != null && !Arrays.equals(slot.row, bytes)) {
      state.rows.delete(row); // The map was large when it got two equal keys with different bytes.
    }
    slot.lastUse = ++uses;
    return slot;
  }

  Map.@Nullable Entry<U, V> find(U key) throws IOException {
    Slot slot = slots.get(key);
    if (slot != null || isWhole) {
      return slot;
    }
    makeRoom();
    byte[] bytes = rowOf(key);
    RowKey row = new RowKey().set(keyGroup, bytes, 0, prefix.length, bytes.length);
    ByteRange value = state.rows.get(row);
    slot = value == null ? null : read(row, value);
    resized();
    return slot;
  }

  void put(U key, @Nullable V value) {
    Slot slot = slots.get(key);
    if (slot == null) {
      makeRoom();
      slot = new Slot(key);
      slot.setSize(
          prefix.length
              + (value == null ? 0 : state.estimate(value, state.values))
              + state.keyBytes(key));
      slots.put(key, slot);
      resized();
    }
    slot.value = value;
    slot.isChanged = true;
    list(slot);
  }

  /** Drops the older half of the entries from memory if there are too many. */
  private void makeRoom() {
    if (slots.size() < MAX_SLOTS && (size < 2 * MAX_WHOLE_BYTES || slots.size() < 2)) {
      return;
    }
    isWhole = false;
    int[] ages = slots.values().stream().mapToInt(slot -> uses - slot.lastUse).sorted().toArray();
    try {
      for (Iterator<Slot> all = slots.values().iterator(); all.hasNext(); ) {
        Slot slot = all.next();
        if (uses - slot.lastUse >= ages[ages.length / 2]) {
          if (slot.listedAt != UNLISTED) {
            slot.writeBack();
            mayHaveRewritten = true;
          }
          all.remove();
          forget(slot);
        }
      }
    } catch (IOException e) {
      throw new FlinkRuntimeException("cannot serialize an entry of a map state", e);
    }
  }

  private void forget(Slot slot) {
    slot.isGone = true;
    slot.setSize(0);
    if (slot.listedAt != UNLISTED) {
      Slot last = listed.get(listed.size() - 1);
      listed.set(slot.listedAt, last);
      last.listedAt = slot.listedAt;
      listed.remove(listed.size() - 1);
      slot.listedAt = UNLISTED;
    }
  }

  /** Deletes the row of an entry that has been taken out of {@link #slots}. */
  private void removed(Slot slot) {
    forget(slot);
    if (slot.row != null) {
      state.rows.delete(slot.rowKey(slot.row));
    }
    resized();
  }

  void remove(U key) throws IOException {
    mayHaveRewritten = true;
    Slot slot = slots.remove(key);
    if (slot != null) {
      removed(slot);
    }
    if (!isWhole && (slot == null || slot.row == null)) {
      byte[] bytes = rowOf(key);
      state.rows.delete(state.view.set(keyGroup, bytes, 0, prefix.length, bytes.length));
    }
  }

  /** Reads the map, or the beginning of a large one, unless that has been done. */
  void ensureLoaded() {
    try {
      if (!isLoaded) {
        load();
      }
    } catch (IOException e) {
      throw new FlinkRuntimeException("cannot deserialize an entry of a map state", e);
    }
  }

  boolean isEmpty() {
    return slots.isEmpty() && (isWhole || !state.rows.prefixCursor(row(state.view), 1).next());
  }

  /** Deletes all rows, and leaves the cache. The map need not have been loaded. */
  void clear() {
    for (Slot slot : slots.values()) {
      slot.isGone = true;
      if (isWhole && slot.row != null) {
        state.rows.delete(slot.rowKey(slot.row));
      }
    }
    if (!isWhole) {
      for (RowCursor cursor = state.rows.prefixCursor(CachedMap.this.row(state.view), BATCH_ROWS);
          cursor.next(); ) {
        state.rows.delete(cursor.key());
      }
    }
    settle();
    state.cache.remove(this);
  }

  <T extends @Nullable Object> Iterator<T> iterator(Function<Map.Entry<U, V>, T> part) {
    return isWhole ? new InMemory<>(part) : new InRows<>(part);
  }

  /** One entry of a map. */
  private final class Slot implements Map.Entry<U, V> {
    private final U key;
    private @Nullable V value;

    /** The key of the row, with its prefix, or null if no row has been written. */
    private byte @Nullable [] row;

    /** The row's value, if the object may change unseen. */
    private byte @Nullable [] stored;

    /** The position in {@link #listed}. */
    private int listedAt = UNLISTED;

    private int size;
    private int lastUse;
    private boolean isChanged;
    private boolean isGone;

    Slot(U key) {
      this.key = key;
    }

    private RowKey rowKey(byte[] bytes) {
      return state.view.set(keyGroup, bytes, 0, prefix.length, bytes.length);
    }

    private void writeBack() throws IOException {
      if (isGone || !(isChanged || state.mayChangeUnseen)) {
        return;
      }
      byte[] bytes = row == null ? rowOf(key) : row;
      row = bytes;
      state.out.clear();
      state.out.writeBoolean(value == null);
      if (value != null) {
        state.values.serialize(value, state.out);
      }
      if (isChanged || !state.isOutput(stored)) {
        stored = state.mayChangeUnseen ? state.out.getCopyOfBuffer() : null;
        isChanged = false;
        setSize(bytes.length + state.out.length());
        state.writeBackOutput(rowKey(bytes));
      }
    }

    private void setSize(int serializedBytes) {
      CachedMap.this.size += serializedBytes - size;
      size = serializedBytes;
    }

    @Override
    public U getKey() {
      return key;
    }

    @Override
    public @Nullable V getValue() {
      if (state.mayChangeUnseen && !isGone) {
        list(this);
      }
      return value;
    }

    @Override
    public @Nullable V setValue(@Nullable V newValue) {
      V before = value;
      value = newValue;
      if (!isGone) {
        isChanged = true;
        list(this);
      } else if (!isWhole) {
        put(key, newValue); // The entry was dropped from memory while the operator held it.
      }
      return before;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Map.Entry<?, ?> entry
          && Objects.equals(key, entry.getKey())
          && Objects.equals(value, entry.getValue());
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(key) ^ Objects.hashCode(value);
    }
  }

  /** Iterates over a map that is in memory as a whole. */
  private final class InMemory<T extends @Nullable Object> implements Iterator<T> {
    private final Function<Map.Entry<U, V>, T> part;
    private final Iterator<Slot> slots;
    private @Nullable Slot returned;

    InMemory(Function<Map.Entry<U, V>, T> part) {
      this.part = part;
      this.slots = CachedMap.this.slots.values().iterator();
    }

    @Override
    public boolean hasNext() {
      return slots.hasNext();
    }

    @Override
    public T next() {
      returned = slots.next();
      return part.apply(returned);
    }

    @Override
    public void remove() {
      slots.remove();
      if (isCached()) {
        removed(Objects.requireNonNull(returned));
      }
    }
  }

  /** Iterates over the rows of a large map. */
  private final class InRows<T extends @Nullable Object> implements Iterator<T> {
    private final Function<Map.Entry<U, V>, T> part;
    private final RowCursor cursor;
    private boolean hasMoved;
    private boolean hasRow;
    private @Nullable Slot returned;

    InRows(Function<Map.Entry<U, V>, T> part) {
      this.part = part;
      try {
        CachedMap.this.writeBack();
      } catch (IOException e) {
        throw new FlinkRuntimeException("cannot serialize an entry of a map state", e);
      }
      this.cursor = state.rows.prefixCursor(CachedMap.this.row(new RowKey()), BATCH_ROWS);
    }

    @Override
    public boolean hasNext() {
      while (!hasMoved) {
        hasRow = cursor.next();
        hasMoved = !hasRow || value() != null;
      }
      return hasRow;
    }

    private @Nullable ByteRange value() {
      return mayHaveRewritten ? state.rows.get(cursor.key()) : cursor.value();
    }

    @Override
    public T next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      hasMoved = false;
      try {
        makeRoom();
        returned = read(cursor.key(), Objects.requireNonNull(value(), "the entry was removed"));
      } catch (IOException e) {
        throw new FlinkRuntimeException("cannot deserialize an entry of a map state", e);
      }
      resized();
      return part.apply(returned);
    }

    @Override
    public void remove() {
      if (returned == null) {
        throw new IllegalStateException("the iterator has no entry to remove");
      }
      slots.remove(returned.key);
      removed(returned);
      returned = null;
    }
  }
}
