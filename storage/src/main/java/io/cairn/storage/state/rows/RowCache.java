package io.cairn.storage.state.rows;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Caches the small rows of one keyed state that were recently read or written. A <i>row</i> is a
 * key-value pair in RocksDB. Each cached row occupies one slot, and the hash of the row's key
 * selects a bucket of {@value #WAYS} slots. When a bucket is full, new rows replace the rows in it
 * round-robin. All slots are in one byte array, so a million rows do not create a million objects.
 *
 * <p>A second array holds a one-byte tag for each slot. The tag is taken from the hash of the row
 * in that slot. A lookup reads the 16 tags of a bucket as two longs and searches them for the
 * wanted tag. It then usually has to read only one slot.
 *
 * <p>The buckets are large because an overflowing bucket causes cache misses, and one miss takes as
 * long as fifty hits. With 16 slots per bucket, almost no bucket of a half-full cache overflows.
 * With four slots, one row in seven would be in an overflowing bucket.
 *
 * <p>Every cached value is also in RocksDB or in the {@link WriteBuffer}, so rows can be evicted at
 * any time. The caches of all states in the process share one memory budget, and a cache grows as
 * long as that budget allows. Only the task thread that owns the state store may use this class.
 */
public final class RowCache {

  private static final int WAYS = 2 * Long.BYTES;
  private static final int HEADER_BYTES = 2;
  private static final int FIRST_SLOT_BYTES = 32;

  /**
   * The maximum size of a slot. A slot stores the length of the row's key in one byte and the
   * length of its value in another. Larger rows are not worth caching here anyway.
   */
  private static final int MAX_SLOT_BYTES = 256;

  private static final int FIRST_SLOTS = 256;

  /** The maximum number of slots, chosen so that they all fit into one Java array. */
  private static final int MAX_SLOTS = 1 << 22;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long EACH_LOW_BIT = 0x0101010101010101L;
  private static final long EACH_HIGH_BIT = 0x8080808080808080L;

  /** The tag of an empty slot. */
  private static final byte FREE = 0;

  private final AtomicLong budget;
  private int slotBytes = FIRST_SLOT_BYTES;
  private int slots;
  private int used;
  private int turn;
  private byte[] data = new byte[0];
  private byte[] tags = new byte[0];

  /**
   * Creates an empty cache.
   *
   * @param budget the number of bytes that all caches of this process together may still allocate
   */
  public RowCache(AtomicLong budget) {
    this.budget = budget;
  }

  /** Returns whether a row is small enough for this cache. */
  public static boolean fits(byte[] row, byte[] value) {
    return HEADER_BYTES + row.length + value.length <= MAX_SLOT_BYTES;
  }

  /** Returns the value of a row, or null if the row is not cached. */
  public byte @Nullable [] get(byte[] row, int hash) {
    int slot = find(row, hash);
    if (slot < 0) {
      return null;
    }
    int at = slot * slotBytes;
    int from = at + HEADER_BYTES + row.length;
    return Arrays.copyOfRange(data, from, from + (data[at + 1] & 0xff));
  }

  /**
   * Caches the current value of a row.
   *
   * @return false if the row was already cached with the same value
   */
  public boolean put(byte[] row, int hash, byte[] value) {
    int bytes = HEADER_BYTES + row.length + value.length;
    if (!fits(row, value)) {
      remove(row, hash);
      return true;
    }
    int slot = find(row, hash);
    if (slot >= 0 && bytes <= slotBytes) {
      if (hasValue(slot, row.length, value)) {
        return false;
      }
      write(slot, row, value);
      return true;
    }
    if (bytes > slotBytes) {
      widen(bytes);
    } else if (used >= slots / 8 * 5) { // Buckets begin to overflow in a cache this full.
      grow();
    }
    if (slots > 0) {
      slot = claimSlot(hash);
      write(slot, row, value);
      tags[slot] = tag(hash);
    }
    return true;
  }

  private boolean hasValue(int slot, int rowLength, byte[] value) {
    int from = slot * slotBytes + HEADER_BYTES + rowLength;
    return (data[slot * slotBytes + 1] & 0xff) == value.length
        && Arrays.equals(data, from, from + value.length, value, 0, value.length);
  }

  /** Removes a row from the cache. */
  public void remove(byte[] row, int hash) {
    int slot = find(row, hash);
    if (slot >= 0) {
      tags[slot] = FREE;
      used--;
    }
  }

  /** Empties the cache and returns its memory to the budget. */
  public void close() {
    budget.addAndGet(data.length + tags.length);
    data = new byte[0];
    tags = new byte[0];
    slots = 0;
    used = 0;
  }

  private void write(int slot, byte[] row, byte[] value) {
    int at = slot * slotBytes;
    data[at] = (byte) row.length;
    data[at + 1] = (byte) value.length;
    System.arraycopy(row, 0, data, at + HEADER_BYTES, row.length);
    System.arraycopy(value, 0, data, at + HEADER_BYTES + row.length, value.length);
  }

  /** Returns the slot of a row, or -1 if the row is not cached. */
  private int find(byte[] row, int hash) {
    if (slots == 0) {
      return -1;
    }
    int first = bucket(hash);
    long wanted = (tag(hash) & 0xff) * EACH_LOW_BIT;
    for (int offset = first; offset < first + WAYS; offset += Long.BYTES) {
      long marks = zeros((long) LONGS.get(tags, offset) ^ wanted);
      for (; marks != 0; marks &= marks - 1) {
        int slot = offset + Long.numberOfTrailingZeros(marks) / Byte.SIZE;
        if (tags[slot] != FREE && holds(slot, row)) {
          return slot;
        }
      }
    }
    return -1;
  }

  private boolean holds(int slot, byte[] row) {
    int at = slot * slotBytes;
    int from = at + HEADER_BYTES;
    return (data[at] & 0xff) == row.length
        && Arrays.equals(data, from, from + row.length, row, 0, row.length);
  }

  /** Claims a slot for a new row. If the bucket has no free slot, another row is evicted. */
  private int claimSlot(int hash) {
    int first = bucket(hash);
    for (int slot = first; slot < first + WAYS; slot++) {
      if (tags[slot] == FREE) {
        used++;
        return slot;
      }
    }
    turn = (turn + 1) & (WAYS - 1);
    return first + turn;
  }

  /** Returns the first slot of the bucket for this hash. */
  private int bucket(int hash) {
    return (hash & (slots / WAYS - 1)) * WAYS;
  }

  /**
   * Returns the tag for a hash, which is never {@link #FREE}. It uses the high bits of the hash,
   * whereas {@link #bucket} uses the low bits.
   */
  private static byte tag(int hash) {
    return (byte) (hash >>> 24 | 1);
  }

  /**
   * Finds the zero bytes in a long. For each zero byte, the result has the high bit of that byte
   * set. A byte that is more significant than a zero byte may be reported as well, even if it is
   * not zero (H. S. Warren, Hacker's Delight, section 6-1).
   */
  private static long zeros(long bytes) {
    return (bytes - EACH_LOW_BIT) & ~bytes & EACH_HIGH_BIT;
  }

  /** Empties the cache and switches to slots that are large enough for this many bytes. */
  private void widen(int bytes) {
    close();
    while (slotBytes < bytes) {
      slotBytes *= 2;
    }
    allocate(FIRST_SLOTS);
  }

  private void grow() {
    byte[] before = data;
    byte[] beforeTags = tags;
    if (!allocate(slots == 0 ? FIRST_SLOTS : 2 * slots)) {
      return;
    }
    for (int slot = 0; slot < beforeTags.length; slot++) {
      if (beforeTags[slot] != FREE) {
        int at = slot * slotBytes;
        int hash = RowHash.of(before, at + HEADER_BYTES, before[at] & 0xff);
        int to = claimSlot(hash);
        System.arraycopy(before, at, data, to * slotBytes, slotBytes);
        tags[to] = tag(hash);
      }
    }
  }

  /**
   * Replaces the arrays with empty ones of {@code count} slots. Returns false if the budget or the
   * size limit does not allow it.
   */
  private boolean allocate(int count) {
    long bytes = (long) count * slotBytes;
    long more = bytes + count - data.length - tags.length;
    if (count > MAX_SLOTS || bytes > Integer.MAX_VALUE - 8 || budget.get() < more) {
      return false;
    }
    if (budget.addAndGet(-more) < 0) {
      budget.addAndGet(more);
      return false;
    }
    data = new byte[(int) bytes];
    tags = new byte[count];
    slots = count;
    used = 0;
    return true;
  }
}
