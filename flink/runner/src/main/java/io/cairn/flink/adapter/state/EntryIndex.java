package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import io.cairn.flink.adapter.state.ObjectCache.Entry;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The hash table of an {@link ObjectCache}. A lookup is dominated by misses of the processor's
 * caches, so the table keeps the hashes in an array of its own, and reads only an entry whose hash
 * matches. The entries are in a second array, which is filled in order. That is cheaper for the
 * garbage collector than storing references at random places.
 */
final class EntryIndex {
  private static final int FIRST_SIZE = 64;

  /** Each slot holds a hash in its high half, and an entry's position plus one in its low half. */
  private long[] slots = new long[FIRST_SIZE];

  private @Nullable Entry[] entries = new Entry[FIRST_SIZE];

  /** The positions below {@link #end} that have no entry. */
  private int[] free = new int[FIRST_SIZE];

  private int freeCount;
  private int end;

  /** Returns a state's entry for a prefix, or null. */
  @Nullable Entry find(Object owner, RowKey row, int hash) {
    int mask = slots.length - 1;
    for (int at = hash & mask; slots[at] != 0; at = (at + 1) & mask) {
      if (hashIn(slots[at]) == hash) {
        Entry entry = entries[(int) slots[at] - 1];
        if (entry != null && entry.isFor(owner, row)) {
          return entry;
        }
      }
    }
    return null;
  }

  /** Adds an entry, and returns the handle with which it can be removed. */
  long add(Entry entry, int hash) {
    int position = freeCount > 0 ? free[--freeCount] : end++;
    if (position == entries.length) {
      entries = Arrays.copyOf(entries, 2 * position);
    }
    entries[position] = entry;
    if (end - freeCount > slots.length / 8 * 5) {
      long[] before = slots;
      slots = new long[2 * before.length];
      for (long slot : before) {
        if (slot != 0) {
          slots[search(slot, 0)] = slot;
        }
      }
    }
    long handle = (long) hash << Integer.SIZE | (position + 1);
    slots[search(handle, 0)] = handle;
    return handle;
  }

  void remove(long handle) {
    int position = (int) handle - 1;
    entries[position] = null;
    if (freeCount == free.length) {
      free = Arrays.copyOf(free, 2 * freeCount);
    }
    free[freeCount++] = position;
    // Each later slot moves into the gap unless its search begins behind the gap.
    int mask = slots.length - 1;
    int gap = search(handle, handle);
    for (int at = (gap + 1) & mask; slots[at] != 0; at = (at + 1) & mask) {
      if (((at - hashIn(slots[at])) & mask) >= ((at - gap) & mask)) {
        slots[gap] = slots[at];
        gap = at;
      }
    }
    slots[gap] = 0;
  }

  /** Returns the number of positions. Some of them may have no entry. */
  int positions() {
    return end;
  }

  @Nullable Entry at(int position) {
    return entries[position];
  }

  /** Returns the first slot with the wanted content in the probe sequence of a handle. */
  private int search(long handle, long wanted) {
    int at = hashIn(handle) & (slots.length - 1);
    while (slots[at] != wanted) {
      at = (at + 1) & (slots.length - 1);
    }
    return at;
  }

  private static int hashIn(long slot) {
    return (int) (slot >>> Integer.SIZE);
  }
}
