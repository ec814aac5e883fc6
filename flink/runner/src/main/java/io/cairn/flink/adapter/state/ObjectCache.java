package io.cairn.flink.adapter.state;

import io.cairn.api.bare.HeapShare;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the recently used state of one operator as objects. An entry is the whole state of one key
 * and namespace, and is found by the serialized prefix of its rows.
 *
 * <p>An entry that may differ from its rows is <i>pending</i>. Pending entries are written back
 * before a snapshot. The oldest are written earlier if there are so many that a snapshot would have
 * to wait long for them.
 *
 * <p>Only {@link #trim} evicts entries. The backend calls it when the operator turns to the next
 * key, so an object stays a part of the state while the operator may still change it. The victims
 * are chosen by the clock algorithm, whose hand goes through the buckets of the hash table.
 */
final class ObjectCache {

  /** The most rows that may be pending. Writing one takes two to four microseconds. */
  private static final int MAX_PENDING_ROWS = 16 << 10;

  /** Writing this many bytes takes as long as writing a further row. */
  private static final int BYTES_PER_ROW = 512;

  /** An estimate of the heap that an entry, an element or a mapping takes, however small it is. */
  static final int OVERHEAD_BYTES = 120;

  /** An estimate of how much larger objects are than their serialized form. */
  static final int INFLATION = 3;

  /** After growing by this much, the cache asks again how large it may be. */
  private static final int STEP_BYTES = 256 << 10;

  private static final int FIRST_BUCKETS = 64;

  private final HeapShare share;
  private final ArrayDeque<Entry> pending = new ArrayDeque<>();
  private @Nullable Entry[] buckets = new Entry[FIRST_BUCKETS];
  private int count;
  private int hand;
  private long bytes;
  private long checkAtBytes;
  private long pendingRows;

  /** The state of one key and namespace. */
  abstract static class Entry {
    private static final byte[] NO_PREFIX = {};

    byte[] prefix = NO_PREFIX;
    int keyGroup;
    private @Nullable Object owner;
    private int hash;
    private @Nullable Entry next;
    private long bytes;
    private int pendingRows;
    private boolean isUsed;

    /** Makes the rows equal to the objects. The operator may go on changing them afterwards. */
    abstract void writeBack() throws IOException;

    /** Notes that the operator has no object any more that it may change without saying so. */
    abstract void settle();

    final boolean isCached() {
      return owner != null;
    }

    final RowKey row(RowKey view) {
      return view.set(keyGroup, prefix, 0, prefix.length, prefix.length);
    }
  }

  ObjectCache(HeapShare share) {
    this.share = share;
  }

  static int hash(RowKey row, int salt) {
    return ByteHash.of(row.array(), row.offset(), row.length()) + salt;
  }

  /** Returns a state's entry for a prefix, or null. */
  @Nullable Entry find(Object owner, RowKey row, int hash) {
    for (Entry at = buckets[hash & (buckets.length - 1)]; at != null; at = at.next) {
      if (at.hash == hash
          && at.owner == owner
          && at.keyGroup == row.keyGroup()
          && Arrays.equals(
              at.prefix,
              0,
              at.prefix.length,
              row.array(),
              row.offset(),
              row.offset() + row.length())) {
        at.isUsed = true;
        return at;
      }
    }
    return null;
  }

  void add(Object owner, RowKey row, int hash, Entry entry) {
    entry.prefix = Arrays.copyOfRange(row.array(), row.offset(), row.offset() + row.length());
    entry.keyGroup = row.keyGroup();
    entry.owner = owner;
    entry.hash = hash;
    link(entry);
    resize(entry, 0);
    if (++count > buckets.length / 4 * 3) {
      @Nullable Entry[] before = buckets;
      buckets = new Entry[2 * before.length];
      for (Entry at : before) {
        while (at != null) {
          Entry next = at.next;
          link(at);
          at = next;
        }
      }
    }
  }

  private void link(Entry entry) {
    int bucket = entry.hash & (buckets.length - 1);
    entry.next = buckets[bucket];
    buckets[bucket] = entry;
  }

  /** Forgets an entry without writing it back. */
  void remove(Entry entry) {
    int bucket = entry.hash & (buckets.length - 1);
    if (buckets[bucket] == entry) {
      buckets[bucket] = entry.next;
    } else {
      for (Entry at = buckets[bucket]; at != null; at = at.next) {
        at.next = at.next == entry ? entry.next : at.next;
      }
    }
    entry.owner = null;
    entry.next = null;
    count--;
    bytes -= entry.bytes;
    pendingRows -= entry.pendingRows;
    entry.pendingRows = 0;
  }

  /** Sets the estimate of the heap that an entry's objects take. */
  void resize(Entry entry, long objectBytes) {
    long all = OVERHEAD_BYTES + entry.prefix.length + objectBytes;
    bytes += entry.isCached() ? all - entry.bytes : 0;
    entry.bytes = all;
  }

  /** Notes that an entry must be written back, with about this many rows and bytes in all. */
  void setPending(Entry entry, int rows, long serializedBytes) {
    int cost =
        (int) Math.min(MAX_PENDING_ROWS / 4, Math.max(1, rows + serializedBytes / BYTES_PER_ROW));
    if (entry.pendingRows == 0) {
      pending.add(entry);
    }
    pendingRows += cost - entry.pendingRows;
    entry.pendingRows = cost;
  }

  /** Brings the cache within its limits. The operator must not be using any of its objects. */
  void trim() throws IOException {
    // The queue also has the entries that were removed while they were pending.
    while (pendingRows > MAX_PENDING_ROWS || pending.size() > 4 * MAX_PENDING_ROWS) {
      settle(pending.remove());
    }
    if (bytes > checkAtBytes) {
      shrink();
    }
  }

  /** Works like {@link #trim}, but also gives way to the other caches if this one has not grown. */
  void shrink() throws IOException {
    long allowed = share.use(bytes);
    if (bytes > allowed) {
      long wanted = allowed - Math.min(STEP_BYTES, allowed / 8);
      while (bytes > wanted) {
        sweep(hand++ & (buckets.length - 1));
      }
      allowed = share.use(bytes);
    }
    checkAtBytes = Math.min(allowed, bytes + STEP_BYTES);
  }

  private void sweep(int bucket) throws IOException {
    for (Entry at = buckets[bucket]; at != null; ) {
      Entry next = at.next;
      if (at.isUsed) {
        at.isUsed = false;
      } else {
        settle(at);
        remove(at);
      }
      at = next;
    }
  }

  private void settle(Entry entry) throws IOException {
    if (entry.pendingRows > 0) {
      entry.writeBack();
      entry.settle();
      pendingRows -= entry.pendingRows;
      entry.pendingRows = 0;
    }
  }

  /** Writes all changes, for a snapshot. The operator must not be using any of its objects. */
  void flush() throws IOException {
    while (!pending.isEmpty()) {
      settle(pending.remove());
    }
  }

  /** Writes all changes in the middle of the operator's call, so that the rows can be scanned. */
  void writeBack() throws IOException {
    for (Entry entry : pending) {
      if (entry.pendingRows > 0) {
        entry.writeBack();
      }
    }
  }

  /** Gives the cache's share back. Pending entries can still be flushed. */
  void release() {
    var unused = share.use(0);
  }
}
