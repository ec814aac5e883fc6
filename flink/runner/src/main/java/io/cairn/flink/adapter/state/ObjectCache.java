package io.cairn.flink.adapter.state;

import io.cairn.api.bare.HeapShare;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the recently used state of one operator as objects. An entry is the whole state of one key
 * and namespace, and is found by the serialized prefix of its rows.
 *
 * <p>An entry that may differ from its rows is <i>pending</i>. Pending entries are written back
 * before a snapshot. The oldest are written earlier if there are more than the {@link PendingLimit}
 * allows.
 *
 * <p>Entries are evicted only between the operator's calls or when it turns to the next key, so an
 * object stays a part of the state while the operator may still change it. {@link #trim} chooses
 * its victims by the clock algorithm, whose hand goes through the positions of the {@link
 * EntryIndex}.
 */
final class ObjectCache {

  /** Writing this many bytes takes as long as writing a further row. */
  private static final int BYTES_PER_ROW = 512;

  /** An estimate of the heap that an entry, an element or a mapping takes, however small it is. */
  static final int OVERHEAD_BYTES = 120;

  /** An estimate of how much larger objects are than their serialized form. */
  static final int INFLATION = 3;

  /** After growing by this much, the cache asks again how large it may be. */
  private static final int STEP_BYTES = 256 << 10;

  /** Entries are written early in groups of this many rows, which fill a batch of RocksDB. */
  private static final int EARLY_ROWS = 512;

  /** This many entries may always be pending, or a large one would be written for each record. */
  private static final int FEW_ENTRIES = 4;

  private final HeapShare share;
  private final EntryIndex index = new EntryIndex();

  // The pending entries form a linked list, so that one that is removed can leave the heap at once.
  private @Nullable Entry oldestPending;
  private @Nullable Entry newestPending;
  private int pendingEntries;

  private int hand;
  private long bytes;
  private long checkAtBytes;
  private long pendingRows;
  private int mostPendingRows = PendingLimit.USUAL_ROWS;

  /** The state of one key and namespace. */
  abstract static class Entry {
    private static final byte[] NO_PREFIX = {};

    byte[] prefix = NO_PREFIX;
    int keyGroup;
    private @Nullable Object owner;
    private @Nullable Entry older;
    private @Nullable Entry newer;
    private long handle;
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

    final boolean isFor(Object state, RowKey row) {
      return owner == state
          && keyGroup == row.keyGroup()
          && Arrays.equals(
              prefix, 0, prefix.length, row.array(), row.offset(), row.offset() + row.length());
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
    Entry entry = index.find(owner, row, hash);
    if (entry != null) {
      entry.isUsed = true;
    }
    return entry;
  }

  void add(Object owner, RowKey row, int hash, Entry entry) {
    entry.prefix = Arrays.copyOfRange(row.array(), row.offset(), row.offset() + row.length());
    entry.keyGroup = row.keyGroup();
    entry.owner = owner;
    entry.handle = index.add(entry, hash);
    entry.isUsed = true; // It may have got a position right before the clock's hand.
    resize(entry, 0);
  }

  /** Forgets an entry without writing it back. */
  void remove(Entry entry) {
    index.remove(entry.handle);
    entry.owner = null;
    bytes -= entry.bytes;
    if (entry.pendingRows > 0) {
      unlink(entry);
    }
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
        (int)
            Math.min(
                PendingLimit.USUAL_ROWS / FEW_ENTRIES,
                Math.max(1, rows + serializedBytes / BYTES_PER_ROW));
    if (entry.pendingRows == 0) {
      link(entry);
    }
    pendingRows += cost - entry.pendingRows;
    entry.pendingRows = cost;
  }

  private void link(Entry entry) {
    entry.older = newestPending;
    if (newestPending == null) {
      oldestPending = entry;
    } else {
      newestPending.newer = entry;
    }
    newestPending = entry;
    pendingEntries++;
  }

  private void unlink(Entry entry) {
    if (entry.older == null) {
      oldestPending = entry.newer;
    } else {
      entry.older.newer = entry.newer;
    }
    if (entry.newer == null) {
      newestPending = entry.older;
    } else {
      entry.newer.older = entry.older;
    }
    entry.older = null;
    entry.newer = null;
    pendingEntries--;
    pendingRows -= entry.pendingRows;
    entry.pendingRows = 0;
  }

  /** Brings the cache within its limits. The operator must not be using any of its objects. */
  void trim() throws IOException {
    if (pendingRows > mostPendingRows) {
      while (pendingRows > mostPendingRows - EARLY_ROWS && pendingEntries > FEW_ENTRIES) {
        settle(Objects.requireNonNull(oldestPending));
      }
    }
    if (bytes > checkAtBytes) {
      shrink();
    }
  }

  /**
   * Sets the limit of pending rows, and gives way to the other caches if this one has not grown.
   */
  void adapt(int pendingLimit) throws IOException {
    mostPendingRows = pendingLimit;
    trim();
    shrink();
  }

  private void shrink() throws IOException {
    long allowed = share.use(bytes);
    if (bytes > allowed) {
      long wanted = allowed - Math.min(STEP_BYTES, allowed / 8);
      while (bytes > wanted) {
        hand = (hand + 1) % index.positions();
        sweep(index.at(hand));
      }
      allowed = share.use(bytes);
    }
    checkAtBytes = Math.min(allowed, bytes + STEP_BYTES);
  }

  private void sweep(@Nullable Entry entry) throws IOException {
    if (entry != null && entry.isUsed) {
      entry.isUsed = false;
    } else if (entry != null) {
      settle(entry);
      remove(entry);
    }
  }

  /** Returns the number of positions at which there may be entries. */
  int positions() {
    return index.positions();
  }

  /** Evicts the entry at a position if it belongs to a state, and returns the heap that it took. */
  long evict(int position, Object owner) throws IOException {
    Entry entry = index.at(position);
    if (entry == null || entry.owner != owner) {
      return 0;
    }
    settle(entry);
    remove(entry);
    return entry.bytes;
  }

  private void settle(Entry entry) throws IOException {
    if (entry.pendingRows > 0) {
      entry.writeBack();
      entry.settle();
      unlink(entry);
    }
  }

  /** Writes all changes, for a snapshot. The operator must not be using any of its objects. */
  void flush() throws IOException {
    while (oldestPending != null) {
      settle(oldestPending);
    }
  }

  /** Writes all changes in the middle of the operator's call, so that the rows can be scanned. */
  void writeBack() throws IOException {
    for (Entry entry = oldestPending; entry != null; entry = entry.newer) {
      entry.writeBack();
    }
  }

  /** Gives the cache's share back. Pending entries can still be flushed. */
  void release() {
    var unused = share.use(0);
  }
}
