package io.cairn.storage.state;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the hashes of all rows in the latest time spans of a state, to answer lookups of missing
 * rows quickly. Joins and states with a TTL mostly look up rows that do not exist, and RocksDB
 * needs a microsecond or more for each such lookup. If a span began after the state was opened,
 * this class has seen all its rows. A row of that span with an unknown hash therefore does not
 * exist.
 *
 * <p>Each row needs 8 to 16 bytes from the budget of the row caches. When the budget is used up,
 * the hashes of the oldest span are dropped, and its lookups go to RocksDB again. Only the store's
 * owner thread may use this class.
 */
final class WrittenSpans {
  private static final int FIRST_SLOTS = 256;

  /**
   * The maximum memory for the hashes of one state. It is enough for two million rows, and leaves
   * most of the budget to the row caches.
   */
  private static final long MAX_BYTES = 16L << 20;

  /** Marks an empty slot. */
  private static final int FREE = 0;

  private final AtomicLong budget;
  private final NavigableMap<Long, Hashes> spans = new TreeMap<>();

  /** The hashes are complete for all spans after this one. */
  private long knownAfter;

  private long takenBytes;

  /** A set of hashes that uses open addressing and is at most half full. */
  private static final class Hashes {
    private int[] slots = new int[0];
    private int used;

    boolean isFull() {
      return used >= slots.length / 2;
    }

    /** Returns the slot of the hash, or the empty slot where it would be inserted. */
    int slotOf(int hash) {
      int slot = hash & (slots.length - 1);
      while (slots[slot] != FREE && slots[slot] != hash) {
        slot = (slot + 1) & (slots.length - 1);
      }
      return slot;
    }

    void add(int hash) {
      int slot = slotOf(hash);
      used += slots[slot] == FREE ? 1 : 0;
      slots[slot] = hash;
    }

    void growTo(int count) {
      int[] before = slots;
      slots = new int[count];
      used = 0;
      for (int hash : before) {
        if (hash != FREE) {
          add(hash);
        }
      }
    }
  }

  /**
   * Creates an instance without hashes.
   *
   * @param newestStored the latest span that already has a row
   */
  WrittenSpans(AtomicLong budget, long newestStored) {
    this.budget = budget;
    this.knownAfter = newestStored;
  }

  /** Returns false if the span definitely has no row with this hash. */
  boolean mayHave(long span, int hash) {
    if (span <= knownAfter) {
      return true;
    }
    Hashes hashes = spans.get(span);
    return hashes != null && hashes.slots[hashes.slotOf(notFree(hash))] != FREE;
  }

  /** Records that a row has been written. */
  void add(long span, int hash) {
    if (span <= knownAfter) {
      return;
    }
    Hashes hashes = spans.computeIfAbsent(span, unused -> new Hashes());
    if (!hashes.isFull() || grow(span, hashes)) {
      hashes.add(notFree(hash));
    }
  }

  private static int notFree(int hash) {
    return hash == FREE ? 1 : hash;
  }

  /**
   * Enlarges a span's set of hashes. Returns false if there was not enough memory, in which case
   * the span's hashes have been dropped.
   */
  private boolean grow(long span, Hashes hashes) {
    int count = Math.max(FIRST_SLOTS, 2 * hashes.slots.length);
    while (!take((long) Integer.BYTES * (count - hashes.slots.length))) {
      giveUp(spans.firstKey());
      if (span <= knownAfter) {
        return false;
      }
    }
    hashes.growTo(count);
    return true;
  }

  private boolean take(long bytes) {
    if (takenBytes + bytes > MAX_BYTES) {
      return false;
    }
    if (budget.addAndGet(-bytes) < 0) {
      budget.addAndGet(bytes);
      return false;
    }
    takenBytes += bytes;
    return true;
  }

  /** Drops the hashes of all spans up to the given one, and returns their memory to the budget. */
  void giveUp(long upTo) {
    if (upTo > knownAfter) {
      knownAfter = upTo;
      Map<Long, Hashes> old = spans.headMap(upTo, true);
      long bytes = 0;
      for (Hashes hashes : old.values()) {
        bytes += (long) Integer.BYTES * hashes.slots.length;
      }
      old.clear();
      takenBytes -= bytes;
      budget.addAndGet(bytes);
    }
  }
}
