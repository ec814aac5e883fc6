package io.cairn.flink.adapter.state;

import static java.util.stream.Collectors.toSet;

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
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The map of one key and namespace in a {@link CachedMapState}. The entries that have been used are
 * in a {@link HashMap}, and the others are found by their bytes. A small map is read as a whole
 * when it is iterated, or when only {@code equals} can tell that it lacks a key. A value is
 * deserialized when the operator asks for it.
 */
final class CachedMap<U, V> extends ObjectCache.Entry {

  /** The most entries of one map that are in memory. */
  static final int MAX_SLOTS = 4_096;

  /** A map whose rows have more bytes is not read as a whole either. */
  private static final int MAX_WHOLE_BYTES = 4 << 20;

  /** The heap that an entry leaves behind in the arrays of the map, which never shrink. */
  private static final int ARRAY_BYTES = 16;

  private static final int BATCH_ROWS = 128;
  private static final int UNLISTED = -1;

  private final CachedMapState<?, ?, U, V> state;
  private final Map<U, Slot> slots = new HashMap<>();

  /** The entries that may differ from their rows. */
  private final List<Slot> listed = new ArrayList<>();

  private boolean isWhole;
  private boolean isLarge;
  private int mostSlots;
  private int accesses;

  /** Counts the writes and deletions, after which the rows that a cursor has may be outdated. */
  private int writes;

  /** How often the key had been set when the operator last got a view of the map. */
  private long viewedAtKey = -1;

  /** The map that this one replaces, while it still has its rows. See {@link #clear}. */
  private @Nullable CachedMap<U, V> cleared;

  private boolean isCleared;

  CachedMap(CachedMapState<?, ?, U, V> state, boolean isEmpty) {
    this.state = state;
    this.isWhole = isEmpty;
  }

  private RowKey rowKey(byte[] row) {
    return state.view.set(keyGroup, row, 0, prefix.length, row.length);
  }

  private RowCursor cursor() {
    return state.rows.prefixCursor(row(state.view), BATCH_ROWS);
  }

  @Override
  void writeBack() {
    deleteCleared(true);
    listed.forEach(Slot::writeBack);
  }

  @Override
  void settle() {
    listed.forEach(slot -> slot.listedAt = UNLISTED);
    listed.clear();
  }

  @Override
  void setSize(long serializedBytes) {
    size = serializedBytes;
    mostSlots = Math.max(mostSlots, slots.size());
    long arrays = (long) ARRAY_BYTES * mostSlots + (long) prefix.length * slots.size();
    long objects = state.sizes.heapBytes(3 * slots.size() + 4, size);
    state.cache.resize(this, objects + state.copyBytes(null, size) + arrays);
  }

  /** Returns whether changes to the map's entries still belong into the rows. */
  private boolean hasRows() {
    return isCached() || isCleared;
  }

  /** Reads the whole map. If the reading is limited, it ends when the map proves to be large. */
  private void load(boolean isLimited) {
    for (RowCursor cursor = cursor(); cursor.next(); ) {
      byte[] row = cursor.key().copy().array();
      var unused = read(state.keyOf(prefix, row), row, cursor.value());
      if (isLimited && (slots.size() > MAX_SLOTS || size > MAX_WHOLE_BYTES)) {
        isLarge = true;
        return;
      }
    }
    isWhole = true;
  }

  /** Returns the entry of a row. If the map has one in memory, that one is at least as new. */
  private Slot read(U key, byte[] row, ByteRange value) {
    Slot slot = slots.get(key);
    if (slot == null) {
      slot = new Slot(key);
      slot.stored = value.toByteArray();
      slots.put(key, slot);
      state.sizes.known(slot, row.length - prefix.length + value.length());
    }
    if (slot.row == null) {
      slot.row = row;
    } else if (!Arrays.equals(slot.row, row)) {
      delete(row); // The map was large when it got two equal keys with different bytes.
    }
    slot.lastAccess = ++accesses;
    return slot;
  }

  @Nullable Slot find(U key) {
    Slot slot = slots.get(key);
    if (slot != null || isWhole) {
      return slot;
    }
    makeRoom();
    byte[] row = state.possibleRow(prefix, key);
    ByteRange value = row == null ? null : state.rows.get(rowKey(row));
    if (row != null && value != null) {
      U stored =
          state.keyOf(prefix, row); // The operator may reuse the object that it has asked with.
      if (isLarge || Objects.equals(stored, key)) {
        return read(stored, row, value);
      }
    }
    if (!state.hasPlainKeys && !isLarge) {
      load(true);
    }
    return slots.get(key);
  }

  /** Returns the entry that a change must go to, and reads no row if the key's bytes suffice. */
  private @Nullable Slot findForChange(U key) {
    return state.hasPlainKeys || isLarge ? slots.get(key) : find(key);
  }

  void put(U key, @Nullable V value) {
    Slot slot = findForChange(key);
    if (slot == null) {
      makeRoom();
      slot = new Slot(key);
      slots.put(key, slot);
    }
    slot.set(value);
  }

  /** Drops the older half of the entries from memory if there are too many. */
  private void makeRoom() {
    boolean isSmall = slots.size() < MAX_SLOTS && (size < 2 * MAX_WHOLE_BYTES || slots.size() < 2);
    if (isSmall || state.isPinned()) {
      return;
    }
    deleteCleared(true);
    isWhole = false;
    isLarge = true;
    int[] ages = slots.values().stream().mapToInt(Slot::age).sorted().toArray();
    for (Iterator<Slot> all = slots.values().iterator(); all.hasNext(); ) {
      Slot slot = all.next();
      if (slot.age() >= ages[ages.length / 2]) {
        slot.writeBack();
        all.remove();
        slot.forget();
      }
    }
  }

  private void delete(byte @Nullable [] row) {
    if (row != null && (hasRows() || !isWhole)) {
      writes++;
      state.rows.delete(rowKey(row));
    }
  }

  void remove(U key) {
    Slot slot = findForChange(key);
    if (slot != null) {
      slots.remove(slot.key);
      slot.forget();
    }
    delete(
        slot != null && slot.row != null
            ? slot.row
            : isWhole ? null : state.possibleRow(prefix, key));
  }

  boolean isEmpty() {
    if (slots.isEmpty() && !isWhole) {
      isWhole = !state.rows.prefixCursor(row(state.view), 1).next();
    }
    return slots.isEmpty() && isWhole;
  }

  /**
   * Deletes all rows, and leaves the cache. As on Flink, a view that the operator has got keeps the
   * entries. The view of a large map needs the rows for that, so they stay until the call ends, and
   * an empty map hides them.
   */
  void clear() {
    state.cache.remove(this);
    isCleared = !isWhole && viewedAtKey == state.keys.changes();
    CachedMap<U, V> hidden = isCleared ? this : cleared;
    cleared = null;
    if (hidden == null) {
      deleteRows();
      return;
    }
    CachedMap<U, V> empty = state.entry();
    empty.isWhole = true;
    empty.cleared = hidden;
    state.cache.setPending(empty, 1, 0, 0);
    state.cache.afterCall(empty, () -> empty.deleteCleared(false));
  }

  /** Deletes the hidden rows. During the operator's call, their map must first read them all. */
  private void deleteCleared(boolean isInCall) {
    CachedMap<U, V> hidden = cleared;
    if (hidden != null) {
      cleared = null;
      if (isInCall) {
        hidden.load(false);
      }
      hidden.deleteRows();
      hidden.isCleared = false;
    }
  }

  private void deleteRows() {
    if (isWhole) {
      for (Slot slot : slots.values()) {
        if (slot.row != null) {
          state.rows.delete(rowKey(slot.row));
        }
      }
    } else {
      for (RowCursor cursor = cursor(); cursor.next(); ) {
        state.rows.delete(cursor.key());
      }
    }
  }

  /** Returns a part of each entry. */
  <T extends @Nullable Object> Iterable<T> view(Function<Map.Entry<U, V>, T> part) {
    viewedAtKey = state.keys.changes();
    if (!isWhole && !isLarge) {
      load(true);
    }
    return () -> new Parts<>(part);
  }

  /** One entry of a map. */
  final class Slot extends Sizes.Sized implements Map.Entry<U, V> {
    private final U key;
    private @Nullable V value;

    /** The key of the row, with its prefix, or null if no row has been read or written. */
    private byte @Nullable [] row;

    /** The row's value, if it has not been deserialized or the object may change unseen. */
    private byte @Nullable [] stored;

    /** The position in {@link #listed}. */
    private int listedAt = UNLISTED;

    private int lastAccess;
    private boolean hasValue;
    private boolean isChanged;
    private boolean isGone;

    private Slot(U key) {
      this.key = key;
    }

    private int age() {
      return accesses - lastAccess;
    }

    @Override
    void serialize() throws IOException {
      state.mapKeys.serialize(key, state.out);
      state.ofRows.serialize(value, state.out);
    }

    private void writeBack() {
      if (listedAt == UNLISTED || !(isChanged || state.mayChangeUnseen)) {
        return;
      }
      try {
        byte[] bytes = row == null ? state.rowOf(prefix, key) : row;
        row = bytes;
        state.out.clear();
        state.ofRows.serialize(value, state.out);
        if (!state.isOutput(stored)) {
          stored = state.mayChangeUnseen ? state.out.getCopyOfBuffer() : null;
          writes++;
          state.writeBackOutput(rowKey(bytes));
        }
        isChanged = false;
        state.sizes.known(this, bytes.length - prefix.length + state.out.length());
      } catch (IOException e) {
        throw CachedMapState.failed(e);
      }
    }

    @Override
    void setSize(long serializedBytes) {
      CachedMap.this.setSize(CachedMap.this.size + serializedBytes - size);
      size = serializedBytes;
      stored = stored != null && stored.length > size ? null : stored; // The value has shrunk.
    }

    private void set(@Nullable V newValue) {
      value = newValue;
      hasValue = true;
      isChanged = true;
      stored = null;
      used();
    }

    private void used() {
      lastAccess = ++accesses;
      if (!isGone && hasRows()) {
        state.sizes.used(this);
        if (listedAt == UNLISTED) {
          listedAt = listed.size();
          listed.add(this);
          long bytes = listed.size() * size;
          state.cache.setPending(
              CachedMap.this, listed.size(), row == null ? bytes : 0, row == null ? 0 : bytes);
        }
      }
    }

    /** Notes that the entry has been taken out of {@link #slots}. */
    private void forget() {
      CachedMap.this.setSize(CachedMap.this.size - size);
      isGone = true;
      state.sizes.forget(this);
      if (listedAt != UNLISTED) {
        Slot last = listed.get(listed.size() - 1);
        listed.set(listedAt, last);
        last.listedAt = listedAt;
        listed.remove(listed.size() - 1);
        listedAt = UNLISTED;
      }
    }

    @Override
    public U getKey() {
      return key;
    }

    @Override
    public @Nullable V getValue() {
      if (!hasValue && stored != null) {
        try {
          value = state.ofRows.deserialize(state.input(stored, 0, stored.length));
        } catch (IOException | RuntimeException e) {
          throw state.unreadable(e);
        }
        hasValue = true;
        stored = state.mayChangeUnseen ? stored : null;
      }
      if (state.mayChangeUnseen) {
        used();
      }
      return value;
    }

    @Override
    public @Nullable V setValue(@Nullable V newValue) {
      V before = getValue();
      set(newValue);
      if (isGone && !isWhole && hasRows()) {
        put(key, newValue); // The entry was dropped from memory while the operator held it.
      }
      return before;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Map.Entry<?, ?> entry
          && Objects.equals(key, entry.getKey())
          && Objects.equals(getValue(), entry.getValue());
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(key) ^ Objects.hashCode(getValue());
    }
  }

  /** Iterates over a part of each entry. */
  private final class Parts<T extends @Nullable Object> implements Iterator<T> {
    private final boolean isInMemory = isWhole;
    private final Iterator<Slot> all = isWhole ? slots.values().iterator() : new Scan().iterator();
    private final Function<Map.Entry<U, V>, T> part;
    private @Nullable Slot returned;

    Parts(Function<Map.Entry<U, V>, T> part) {
      this.part = part;
    }

    @Override
    public boolean hasNext() {
      return all.hasNext();
    }

    @Override
    public T next() {
      returned = all.next();
      return part.apply(returned);
    }

    @Override
    public void remove() {
      if (returned == null) {
        throw new IllegalStateException("the iterator has no entry to remove");
      }
      if (isInMemory) {
        all.remove();
        returned.forget();
        delete(returned.row);
      } else {
        CachedMap.this.remove(returned.key);
      }
      returned = null;
    }
  }

  /** Finds the entries of a large map: first those that have no row yet, and then the rows. */
  private final class Scan {
    private final Set<U> unwritten =
        listed.stream().filter(slot -> slot.row == null).map(Slot::getKey).collect(toSet());
    private final int writesBefore = writes;
    private Iterator<U> keys = unwritten.iterator();
    private @Nullable RowCursor cursor = cursor();
    private byte[] lastRow = {};

    Iterator<Slot> iterator() {
      return Stream.generate(this::next).takeWhile(Objects::nonNull).iterator();
    }

    private @Nullable Slot next() {
      Slot slot = null;
      while (slot == null && (keys.hasNext() || cursor != null)) {
        if (keys.hasNext()) {
          slot = find(keys.next());
        } else if (isWhole) { // The map has been read because its rows had to go.
          cursor = null;
          keys =
              slots.values().stream().filter(this::isAhead).map(Slot::getKey).toList().iterator();
        } else if (cursor != null && cursor.next()) {
          makeRoom(); // This may delete expired rows.
          lastRow = cursor.key().copy().array();
          U key = state.keyOf(prefix, lastRow);
          ByteRange value = writes == writesBefore ? cursor.value() : state.rows.get(cursor.key());
          slot = value == null || unwritten.contains(key) ? null : read(key, lastRow, value);
        } else {
          cursor = null;
        }
      }
      return slot;
    }

    private boolean isAhead(Slot slot) {
      return !unwritten.contains(slot.key) && Arrays.compareUnsigned(slot.row, lastRow) > 0;
    }
  }
}
