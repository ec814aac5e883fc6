package io.cairn.storage.state.keyed;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.rows.LeastTime;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the timers of all keys of a task and returns them in time order. The number of timers is
 * limited only by the disk. Only the task thread that owns the state store may use this class.
 *
 * <p>Each timer is one <i>row</i>, which is a key-value pair in RocksDB. The row's key consists of
 * the key group (2 bytes), the time (8 bytes), the length of the record key (4 bytes), the record
 * key and a tag. The time's sign bit is flipped, so that times before 1970 sort first. The tag is a
 * string that distinguishes timers with the same record key and the same time.
 *
 * <p>The earliest timers of each key group are also cached in memory, as in Apache Flink's {@code
 * RocksDBCachingPriorityQueueSet}. If all timers fit into the cache, RocksDB is never searched.
 * Otherwise, each search loads dozens of timers at once. After a restore, only the timers that are
 * due soon are read.
 */
public final class TimedRows {

  /** The schema that is recorded for a timer state. */
  public static final String SCHEMA = "timed<string>";

  /** The offset in a row key at which the time ends. */
  public static final int TIME_END = Short.BYTES + Long.BYTES;

  /**
   * The maximum number of cached timers for all key groups of a task. This many timers need about
   * one megabyte.
   */
  private static final int MAX_CACHED = 8_192;

  private static final int MAX_CACHED_PER_GROUP = 256;
  private static final int MIN_CACHED_PER_GROUP = 4;

  /**
   * The number of timers that must have been removed from a key group before {@link #sweep} writes
   * a range deletion for that group.
   *
   * <p>Each removed timer leaves a tombstone in RocksDB. After a restore, the search for the first
   * timer would have to skip all these tombstones. One range deletion covers them all. It also
   * keeps the tombstones that were written since the last snapshot from taking space in files.
   */
  private static final int RANGE_DELETION_THRESHOLD = 64;

  private static final byte[] NOTHING = new byte[0];

  private final StateFamily family;
  private final CurrentKey currentKey;
  private final int firstGroup;
  private final int cachedPerGroup;
  private final Head[] heads;
  private final LeastTime least;

  /** The cache of the earliest timers of one key group. */
  private static final class Head {
    private final TreeSet<byte[]> rows = new TreeSet<>(Arrays::compareUnsigned);

    /**
     * The row key up to which all rows of the key group are cached. Null means that all rows of the
     * key group are cached.
     */
    private byte @Nullable [] until;

    /** The number of timers removed since the last range deletion. */
    private int removedCount;

    /** The lowest and the highest row key among those timers, if there are any. */
    private byte[] lowestRemoved = NOTHING;

    private byte[] highestRemoved = NOTHING;
  }

  /** A timer that was due and has been removed. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  public record Due(long time, byte[] key, String tag) {}

  /**
   * Opens the timer state. This constructor only checks whether any timers exist. They are loaded
   * later, on demand.
   */
  public TimedRows(StateFamily family, CurrentKey currentKey) {
    this.family = family;
    this.currentKey = currentKey;
    KeyGroupRange range = currentKey.range();
    this.firstGroup = range.first();
    int groups = range.last() - firstGroup + 1;
    this.cachedPerGroup =
        Math.max(MIN_CACHED_PER_GROUP, Math.min(MAX_CACHED_PER_GROUP, MAX_CACHED / groups));
    this.heads = new Head[groups];
    this.least = new LeastTime(groups);
    boolean empty = family.firstRows(start(0), start(groups), 1).isEmpty();
    for (int group = 0; group < groups; group++) {
      heads[group] = new Head();
      heads[group].until = empty ? null : start(group);
      updateEarliest(group);
    }
  }

  /** Adds a timer for the current key. Adding an existing timer has no effect. */
  public void add(long time, String tag) {
    byte[] row = row(currentKey.prefix(), time, tag);
    family.putUncached(row, NOTHING);
    int group = groupOf(row);
    Head head = heads[group];
    if (head.until == null || Arrays.compareUnsigned(row, head.until) <= 0) {
      head.rows.add(row);
      if (head.rows.size() > cachedPerGroup) {
        head.rows.pollLast();
        head.until = head.rows.last();
      }
      updateEarliest(group);
    }
  }

  /**
   * Visits the tag and the time of each timer, with its key as the current key. The visitor may
   * remove it.
   */
  public void forEach(ObjLongConsumer<String> visitor) {
    try {
      family.forEachRow(
          start(0),
          start(heads.length),
          (row, nothing) -> {
            int keyAt = TIME_END + Integer.BYTES;
            int tagAt = keyAt + ByteBuffer.wrap(row).getInt(TIME_END);
            currentKey.set(Arrays.copyOfRange(row, keyAt, tagAt), firstGroup + groupOf(row));
            visitor.accept(
                new String(row, tagAt, row.length - tagAt, StandardCharsets.UTF_8), timeOf(row));
          });
    } finally {
      currentKey.clear();
    }
  }

  /** Removes a timer of the current key if it exists. */
  public void remove(long time, String tag) {
    byte[] row = row(currentKey.prefix(), time, tag);
    int group = groupOf(row);
    heads[group].rows.remove(row);
    removed(row, group);
  }

  /**
   * Returns the time of the earliest timer of any key, or {@link Long#MAX_VALUE} if there is none.
   */
  public long first() {
    while (true) {
      int group = least.place();
      Head head = heads[group];
      if (head.until == null || !head.rows.isEmpty()) {
        return least.least();
      }
      SortedMap<byte[], byte[]> next =
          family.firstRows(after(head.until), start(group + 1), cachedPerGroup);
      head.rows.addAll(next.keySet());
      head.until = next.size() < cachedPerGroup ? null : next.lastKey();
      updateEarliest(group);
    }
  }

  /**
   * Removes the earliest timer if it is due, and makes its key the current key.
   *
   * @return the timer, or null if no timer is due at or before the given time
   */
  public @Nullable Due takeDue(long byTime) {
    if (first() > byTime) {
      return null;
    }
    int group = least.place();
    byte[] row = heads[group].rows.pollFirst();
    if (row == null) {
      return null;
    }
    removed(row, group);
    ByteBuffer in = ByteBuffer.wrap(row, Short.BYTES, row.length - Short.BYTES);
    long time = in.getLong() ^ Long.MIN_VALUE;
    byte[] key = new byte[in.getInt()];
    in.get(key);
    String tag = StandardCharsets.UTF_8.decode(in).toString();
    currentKey.set(key, firstGroup + group);
    return new Due(time, key, tag);
  }

  /**
   * Replaces tombstones with range deletions before a snapshot. See {@link
   * #RANGE_DELETION_THRESHOLD}.
   */
  public void sweep() {
    for (int group = 0; group < heads.length; group++) {
      Head head = heads[group];
      if (head.removedCount >= RANGE_DELETION_THRESHOLD) {
        byte[] until = head.until == null ? after(head.highestRemoved) : head.until;
        byte[] left = head.rows.isEmpty() ? until : head.rows.first();
        if (Arrays.compareUnsigned(head.lowestRemoved, left) < 0) {
          family.deleteRange(head.lowestRemoved, left);
        }
        head.removedCount = 0;
      }
    }
  }

  /**
   * Imports the timers from a state in an older format. That format is a map state whose map keys
   * are the times of the timers.
   */
  public void takeOver(StateFamily older) {
    older.forEachRow(
        start(0),
        start(heads.length),
        (from, value) -> {
          ByteBuffer in = ByteBuffer.wrap(from);
          int group = in.getShort();
          byte[] key = new byte[in.getInt()];
          in.get(key);
          currentKey.set(key, group);
          add(in.getLong(), "");
        });
    currentKey.clear();
  }

  private void removed(byte[] row, int group) {
    family.deleteUncached(row);
    Head head = heads[group];
    if (head.removedCount == 0 || Arrays.compareUnsigned(row, head.lowestRemoved) < 0) {
      head.lowestRemoved = row;
    }
    if (head.removedCount == 0 || Arrays.compareUnsigned(row, head.highestRemoved) > 0) {
      head.highestRemoved = row;
    }
    head.removedCount++;
    updateEarliest(group);
  }

  /**
   * Updates a key group's earliest time in {@link #least}, which tracks the minimum over all key
   * groups. If none of the group's timers is cached, the exact time is unknown, and a lower bound
   * for it is used.
   */
  private void updateEarliest(int group) {
    Head head = heads[group];
    long first = Long.MAX_VALUE;
    if (!head.rows.isEmpty()) {
      first = timeOf(head.rows.first());
    } else if (head.until != null) {
      first = head.until.length < TIME_END ? Long.MIN_VALUE : timeOf(head.until);
    }
    least.set(group, first);
  }

  private static long timeOf(byte[] row) {
    return ByteBuffer.wrap(row).getLong(Short.BYTES) ^ Long.MIN_VALUE;
  }

  private static byte[] row(byte[] prefix, long time, String tag) {
    byte[] end = tag.isEmpty() ? NOTHING : tag.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(prefix.length + Long.BYTES + end.length)
        .put(prefix, 0, Short.BYTES)
        .putLong(time ^ Long.MIN_VALUE)
        .put(prefix, Short.BYTES, prefix.length - Short.BYTES)
        .put(end)
        .array();
  }

  /** Returns the index of a row's key group among the key groups of this task. */
  private int groupOf(byte[] row) {
    return ByteBuffer.wrap(row).getShort() - firstGroup;
  }

  /** Returns the row key at which a key group begins and the previous one ends. */
  private byte[] start(int group) {
    return CurrentKey.groupPrefix(firstGroup + group);
  }

  /** Returns the smallest row key that is greater than the given one. */
  private static byte[] after(byte[] row) {
    return Arrays.copyOf(row, row.length + 1);
  }
}
