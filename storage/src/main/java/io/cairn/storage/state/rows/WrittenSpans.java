package io.cairn.storage.state.rows;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers which rows have been written to a keyed state, so that lookups of missing rows do not
 * have to go to RocksDB. A <i>row</i> is a key-value pair in RocksDB. The state groups its rows by
 * <i>span</i>, which is a period of time such as one hour. Spans are identified by numbers, and
 * later spans have higher numbers.
 *
 * <p>Joins and states with a TTL mostly look up rows that do not exist, and RocksDB needs a
 * microsecond or more for each such lookup. This class therefore keeps a set of row key hashes for
 * each of the latest spans. If a span got its first row after the state was opened, its set is
 * complete. A row whose hash is not in that set then does not exist.
 *
 * <p>Each hash needs 8 to 16 bytes from the memory budget that this class shares with the caches of
 * rows. When the budget is used up, the hashes of the oldest span are dropped, and lookups in that
 * span go to RocksDB again. Only the task thread that owns the state store may use this class.
 */
public final class WrittenSpans {
  private static final int FIRST_SLOTS = 256;

  /**
   * The maximum memory for the hashes of one state. It is enough for two million rows, and leaves
   * most of the shared budget to the caches.
   */
  private static final long MAX_BYTES = 16L << 20;

  /** Marks an empty slot. */
  private static final int FREE = 0;

  private final AtomicLong budget;
  private final NavigableMap<Long, Hashes> spans = new TreeMap<>();

  /**
   * The last span whose hashes are unknown. For every later span, this class has the hashes of all
   * rows.
   */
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
   * @param newestStored the latest span that already has a row in RocksDB
   */
  public WrittenSpans(AtomicLong budget, long newestStored) {
    this.budget = budget;
    this.knownAfter = newestStored;
  }

  /** Returns false if the span definitely has no row with this hash. */
  public boolean mayHave(long span, int hash) {
    if (span <= knownAfter) {
      return true;
    }
    Hashes hashes = spans.get(span);
    return hashes != null && hashes.slots[hashes.slotOf(notFree(hash))] != FREE;
  }

  /** Records that a row has been written. */
  public void add(long span, int hash) {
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
  public void giveUp(long upTo) {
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
