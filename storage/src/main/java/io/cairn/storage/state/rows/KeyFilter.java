package io.cairn.storage.state.rows;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A Bloom filter of key hashes that grows with the number of keys. The filter consists of stages,
 * which are Bloom filters of fixed size. When the newest stage is full, a larger stage is added
 * (Almeida et al., Scalable Bloom Filters, 2007). All bits of a hash are in one word of a stage, so
 * a lookup costs at most one cache miss for each stage.
 *
 * <p>A stage answers wrongly for about one absent key in 200. If the filter cannot grow any more,
 * it fills its last stage further, and that rate rises.
 */
public final class KeyFilter {
  private static final int KEYS_PER_WORD = 4;
  private static final int FIRST_WORDS = 1 << 10;

  /** Stages grow fourfold up to this size, and twofold from there, to waste less memory. */
  private static final int LARGE_WORDS = 1 << 18;

  /** The size of the last stage. All stages together then need 15 MB for 7.7 million keys. */
  private static final int MAX_WORDS = 1 << 20;

  /** A new stage takes at most the remaining memory budget divided by this number. */
  private static final int BUDGET_DIVISOR = 2;

  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  private final AtomicLong budget;
  private long[][] stages = {new long[FIRST_WORDS]};

  /** The number of keys that the newest stage still has room for. */
  private long room = (long) FIRST_WORDS * KEYS_PER_WORD;

  private long count;
  private long takenBytes;

  public KeyFilter(AtomicLong budget) {
    this.budget = budget;
  }

  /** Returns false if the hash has definitely not been added. */
  public boolean mayContain(int hash) {
    long bits = bitsOf(hash);
    for (int i = stages.length - 1; i >= 0; i--) {
      long[] words = stages[i];
      if ((words[hash & (words.length - 1)] & bits) == bits) {
        return true;
      }
    }
    return false;
  }

  /** Adds a hash, and returns whether it is definitely new. */
  public boolean addIfNew(int hash) {
    boolean isNew = !mayContain(hash);
    if (isNew) {
      add(hash);
    }
    return isNew;
  }

  /** Adds a hash without reading the older stages. It may therefore count once in each stage. */
  public void add(int hash) {
    long[] newest = stages[stages.length - 1];
    if ((~newest[hash & (newest.length - 1)] & bitsOf(hash)) == 0) {
      return;
    }
    if (room == 0) {
      grow();
    }
    long[] words = stages[stages.length - 1];
    words[hash & (words.length - 1)] |= bitsOf(hash);
    room--;
    count++;
  }

  /** Returns approximately how many different hashes have been added. */
  public long count() {
    return count;
  }

  /** Returns whether the filter has more keys than it had memory for. */
  public boolean isOverfull() {
    return room < 0;
  }

  /** Empties the filter and returns its memory to the budget. */
  public void clear() {
    budget.addAndGet(takenBytes);
    takenBytes = 0;
    stages = new long[][] {new long[FIRST_WORDS]};
    room = (long) FIRST_WORDS * KEYS_PER_WORD;
    count = 0;
  }

  private void grow() {
    int last = stages[stages.length - 1].length;
    int words = last < LARGE_WORDS ? 4 * last : 2 * last;
    long bytes = (long) Long.BYTES * words;
    if (words > MAX_WORDS || bytes > budget.get() / BUDGET_DIVISOR) {
      return;
    }
    budget.addAndGet(-bytes);
    takenBytes += bytes;
    stages = Arrays.copyOf(stages, stages.length + 1);
    stages[stages.length - 1] = new long[words];
    room = (long) words * KEYS_PER_WORD;
  }

  /** Returns a word with up to five bits. A shift uses only the low six bits of its distance. */
  private static long bitsOf(int hash) {
    long mixed = hash * MULTIPLIER;
    return 1L << (mixed >>> 58)
        | 1L << (mixed >>> 52)
        | 1L << (mixed >>> 46)
        | 1L << (mixed >>> 40)
        | 1L << (mixed >>> 34);
  }
}
