package io.cairn.storage.state;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The hashes of all rows in the newest spans of a state. Joins and states that expire mostly ask
 * for rows that are not there, and RocksDB takes a microsecond or more to say so. Of a span that
 * began after the state was opened, every row was written through here: one whose hash is unknown
 * is not there.
 *
 * <p>A row costs 8 to 16 bytes, of the budget that the row caches share. When that is used up, the
 * oldest span is given up, and RocksDB is asked about it again. Of the store's owner thread.
 */
final class WrittenSpans {
  private static final int FIRST_PLACES = 256;

  /** So one state leaves most of the budget to the row caches: 16 MiB, or two million rows. */
  private static final long MOST_BYTES = 16L << 20;

  /** Marks a place without a hash. */
  private static final int FREE = 0;

  private final AtomicLong budget;
  private final NavigableMap<Long, Hashes> spans = new TreeMap<>();

  /** Of the spans after this one all rows are known. */
  private long knownAfter;

  private long takenBytes;

  /** A set of hashes, with open addresses; at most half of its places are used. */
  private static final class Hashes {
    private int[] places = new int[0];
    private int used;

    boolean isFull() {
      return used >= places.length / 2;
    }

    /** Where the hash is, or would be. */
    int placeOf(int hash) {
      int place = hash & (places.length - 1);
      while (places[place] != FREE && places[place] != hash) {
        place = (place + 1) & (places.length - 1);
      }
      return place;
    }

    void add(int hash) {
      int place = placeOf(hash);
      used += places[place] == FREE ? 1 : 0;
      places[place] = hash;
    }

    void growTo(int count) {
      int[] before = places;
      places = new int[count];
      used = 0;
      for (int hash : before) {
        if (hash != FREE) {
          add(hash);
        }
      }
    }
  }

  /**
   * Knows no row yet.
   *
   * @param newestStored no later span has a row
   */
  WrittenSpans(AtomicLong budget, long newestStored) {
    this.budget = budget;
    this.knownAfter = newestStored;
  }

  /** False if a row with this hash is surely not there. */
  boolean mayHave(long span, int hash) {
    if (span <= knownAfter) {
      return true;
    }
    Hashes hashes = spans.get(span);
    return hashes != null && hashes.places[hashes.placeOf(notFree(hash))] != FREE;
  }

  /** A row is written. */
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

  /** False if the span itself had to be given up. */
  private boolean grow(long span, Hashes hashes) {
    int count = Math.max(FIRST_PLACES, 2 * hashes.places.length);
    while (!take((long) Integer.BYTES * (count - hashes.places.length))) {
      giveUp(spans.firstKey());
      if (span <= knownAfter) {
        return false;
      }
    }
    hashes.growTo(count);
    return true;
  }

  private boolean take(long bytes) {
    if (takenBytes + bytes > MOST_BYTES) {
      return false;
    }
    if (budget.addAndGet(-bytes) < 0) {
      budget.addAndGet(bytes);
      return false;
    }
    takenBytes += bytes;
    return true;
  }

  /** Nothing is known any more of the spans up to this one; their memory goes back. */
  void giveUp(long upTo) {
    if (upTo > knownAfter) {
      knownAfter = upTo;
      Map<Long, Hashes> old = spans.headMap(upTo, true);
      long bytes = 0;
      for (Hashes hashes : old.values()) {
        bytes += (long) Integer.BYTES * hashes.places.length;
      }
      old.clear();
      takenBytes -= bytes;
      budget.addAndGet(bytes);
    }
  }
}
