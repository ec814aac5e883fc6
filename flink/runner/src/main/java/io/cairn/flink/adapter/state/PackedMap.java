package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The map of one key and namespace in a {@link PackedMaps}. It is either in memory as a whole, or
 * not at all. Each entry is one array, called a <i>pair</i>, which holds a header, the key of the
 * entry's row, and the row's value.
 */
final class PackedMap extends ObjectCache.Entry {

  /** The most entries that a map in memory may have. */
  static final int MAX_PAIRS = 4_096;

  private static final int MAX_BYTES = 1 << 20;

  /** Up to this many pairs are searched without an index. */
  private static final int FEW_PAIRS = 16;

  /** The heap that a pair takes beyond its bytes, including its part of the map's arrays. */
  private static final int PAIR_OVERHEAD_BYTES = 40;

  private static final int BATCH_ROWS = 128;

  /** The first byte of a pair has the flags, and the next four have the end of the key. */
  private static final int HEADER_BYTES = 5;

  private static final byte STORED = 1;
  private static final byte CHANGED = 2;
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
  private static final byte[][] NO_PAIRS = {};
  private static final int[] NO_INTS = {};

  private final CachedState<?, ?, ?, PackedMap> state;
  private Content content;

  /** The pairs in the order in which they were added. A removed pair leaves a null. */
  private byte[] @Nullable [] pairs = NO_PAIRS;

  private int[] hashes = NO_INTS;

  /** A hash table of the positions of the pairs, each plus one. It is empty for a few pairs. */
  private int[] index = NO_INTS;

  private int end;
  private int count;
  private int bytes;
  private int changedCount;
  private int changedBytes;

  /** No pair before this position has changed. */
  private int firstChanged;

  /** What a map has in memory. */
  private enum Content {
    UNREAD,
    WHOLE,
    TOO_LARGE
  }

  PackedMap(CachedState<?, ?, ?, PackedMap> state, boolean isEmpty) {
    this.state = state;
    this.content = isEmpty ? Content.WHOLE : Content.UNREAD;
  }

  /** Returns the position in a pair at which its value begins. */
  private static int keyEnd(byte[] pair) {
    return (int) INTS.get(pair, 1);
  }

  /** Returns a pair with a copy of a row's key and value. */
  private static byte[] pair(RowKey row, byte[] value, int offset, int length) {
    int keyEnd = HEADER_BYTES + row.length();
    byte[] pair = new byte[keyEnd + length];
    INTS.set(pair, 1, keyEnd);
    System.arraycopy(row.array(), row.offset(), pair, HEADER_BYTES, row.length());
    System.arraycopy(value, offset, pair, keyEnd, length);
    return pair;
  }

  /** Points a view to the key of a pair, and returns it. */
  private RowKey rowOf(byte[] pair, RowKey view) {
    return view.set(keyGroup, pair, HEADER_BYTES, prefix.length, keyEnd(pair) - HEADER_BYTES);
  }

  /** Returns whether all entries are in memory. Otherwise the table has them all. */
  boolean isWhole() {
    return content == Content.WHOLE && isCached();
  }

  boolean isEmpty() {
    return count == 0;
  }

  /** Reads the map, unless that has been tried. */
  void load() {
    if (content != Content.UNREAD) {
      return;
    }
    content = Content.WHOLE;
    for (RowCursor cursor = state.rows.prefixCursor(row(state.view), BATCH_ROWS);
        isWhole() && cursor.next(); ) {
      ByteRange value = cursor.value();
      byte[] pair = pair(cursor.key(), value.array(), value.offset(), value.length());
      pair[0] = STORED;
      add(pair, hash(cursor.key()));
      if (isTooLarge()) {
        forget(Content.TOO_LARGE);
      }
    }
  }

  private static int hash(RowKey row) {
    int prefix = row.prefixLength();
    return ByteHash.of(row.array(), row.offset() + prefix, row.length() - prefix);
  }

  /** Points a view to the value of a row and returns it, or returns null if there is no row. */
  @Nullable ByteRange get(RowKey row, ByteRange view) {
    int at = find(row, hash(row));
    byte[] pair = at < 0 ? null : pairs[at];
    return pair == null ? null : valueOf(pair, view);
  }

  private static ByteRange valueOf(byte[] pair, ByteRange view) {
    return view.set(pair, keyEnd(pair), pair.length - keyEnd(pair));
  }

  private int find(RowKey row, int hash) {
    if (index.length == 0) {
      for (int at = 0; at < end; at++) {
        if (holds(at, row, hash)) {
          return at;
        }
      }
      return -1;
    }
    int slot = hash & (index.length - 1);
    while (index[slot] != 0 && !holds(index[slot] - 1, row, hash)) {
      slot = (slot + 1) & (index.length - 1);
    }
    return index[slot] - 1;
  }

  private boolean holds(int at, RowKey row, int hash) {
    byte[] pair = hashes[at] == hash ? pairs[at] : null;
    return pair != null
        && Arrays.equals(
            pair,
            HEADER_BYTES,
            keyEnd(pair),
            row.array(),
            row.offset(),
            row.offset() + row.length());
  }

  /** Sets the value of a row. The map may leave the memory because of that. */
  void put(RowKey row, byte[] value, int length) throws IOException {
    byte[] pair = pair(row, value, 0, length);
    int hash = hash(row);
    int at = find(row, hash);
    byte[] before = at < 0 ? null : pairs[at];
    if (before == null) {
      at = add(pair, hash);
    } else {
      pair[0] = before[0];
      pairs[at] = pair;
      resize(pair.length - before.length);
    }
    if ((pair[0] & CHANGED) == 0) {
      pair[0] |= CHANGED;
      firstChanged = changedCount++ == 0 ? at : Math.min(firstChanged, at);
      changedBytes += pair.length;
      state.cache.setPending(this, changedCount, changedBytes, 0);
    }
    if (isTooLarge()) {
      writeBack();
      forget(Content.TOO_LARGE);
    }
  }

  private boolean isTooLarge() {
    return count > MAX_PAIRS || bytes > MAX_BYTES;
  }

  private int add(byte[] pair, int hash) {
    if (end == pairs.length) {
      rebuild();
    }
    pairs[end] = pair;
    hashes[end] = hash;
    link(end);
    count++;
    resize(pair.length);
    return end++;
  }

  /** Moves the pairs to new arrays without gaps. An iterator goes on with the old ones. */
  private void rebuild() {
    byte[] @Nullable [] before = pairs;
    int[] hashesBefore = hashes;
    int size = count == 0 ? 1 : Integer.highestOneBit(4 * count - 1);
    pairs = new byte[size][];
    hashes = new int[size];
    index = size <= FEW_PAIRS ? NO_INTS : new int[2 * size];
    end = 0;
    firstChanged = Math.max(0, firstChanged - (before.length - count));
    for (int at = 0; at < before.length; at++) {
      if (before[at] != null) {
        pairs[end] = before[at];
        hashes[end] = hashesBefore[at];
        link(end++);
      }
    }
  }

  private void link(int at) {
    if (index.length > 0) {
      int slot = hashes[at] & (index.length - 1);
      while (index[slot] != 0) {
        slot = (slot + 1) & (index.length - 1);
      }
      index[slot] = at + 1;
    }
  }

  private void resize(int moreBytes) {
    bytes += moreBytes;
    state.cache.resize(
        this,
        ObjectCache.OVERHEAD_BYTES
            + bytes
            + (long) PAIR_OVERHEAD_BYTES * Math.max(count, pairs.length / 2));
  }

  void remove(RowKey row) {
    int at = find(row, hash(row));
    byte[] pair = at < 0 ? null : pairs[at];
    if (pair != null) {
      deleteIfStored(pair);
      pairs[at] = null;
      count--;
      resize(-pair.length);
    }
  }

  private void deleteIfStored(byte @Nullable [] pair) {
    if (pair != null && (pair[0] & STORED) != 0) {
      state.rows.delete(rowOf(pair, state.view));
    }
  }

  /** Deletes the rows of the pairs, and leaves the cache. */
  void clear() {
    for (int at = 0; at < end; at++) {
      deleteIfStored(pairs[at]);
    }
    forget(Content.UNREAD);
    state.cache.remove(this);
  }

  private void forget(Content why) {
    content = why;
    pairs = NO_PAIRS;
    hashes = NO_INTS;
    index = NO_INTS;
    end = 0;
    count = 0;
    resize(-bytes);
  }

  /** Returns a cursor over the pairs. It keeps their array, which is replaced when it grows. */
  RowCursor cursor() {
    byte[] @Nullable [] all = pairs;
    return new RowCursor() {
      private final ByteRange value = new ByteRange();
      private int next;
      private byte @Nullable [] pair;

      @Override
      public boolean next() {
        for (pair = null; pair == null && next < all.length; next++) {
          pair = all[next];
        }
        return pair != null;
      }

      @Override
      public RowKey key() {
        return rowOf(Objects.requireNonNull(pair), state.view);
      }

      @Override
      public ByteRange value() {
        return valueOf(Objects.requireNonNull(pair), value);
      }
    };
  }

  @Override
  void writeBack() throws IOException {
    for (int at = firstChanged; changedCount > 0 && at < end; at++) {
      byte[] pair = pairs[at];
      if (pair != null && (pair[0] & CHANGED) != 0) {
        int keyEnd = keyEnd(pair);
        state.rows.putUncached(rowOf(pair, state.view), pair, keyEnd, pair.length - keyEnd);
        pair[0] = STORED;
        changedCount--;
        state.written();
      }
    }
    changedCount = 0;
    changedBytes = 0;
  }
}
