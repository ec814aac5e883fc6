package io.cairn.flink.adapter.state;

import io.cairn.api.bare.HeapShare;
import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.flink.util.function.ThrowingRunnable;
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

  /** An estimate of the heap that an entry takes, however small it is. */
  static final int OVERHEAD_BYTES = 120;

  /** After growing by this much, the cache asks again how large it may be. */
  private static final int STEP_BYTES = 256 << 10;

  /** Entries are written early in groups of this many rows, which fill a batch of RocksDB. */
  private static final int EARLY_ROWS = 512;

  /** This many entries may always be pending, or a large one would be written for each record. */
  private static final int FEW_ENTRIES = 4;

  private static final int MAX_ENTRY_ROWS = PendingLimit.USUAL_ROWS / FEW_ENTRIES;

  /** Whether the job enables checkpoints, from which it must be able to read all objects. */
  final boolean isCheckpointed;

  /** The directory through which long lists pass. */
  final Supplier<Path> scratch;

  private final HeapShare share;
  private final EntryIndex index = new EntryIndex();
  private final Map<Object, ThrowingRunnable<IOException>> afterCall = new LinkedHashMap<>();

  /** Joins the ends of the list of pending entries, which a removed one can leave at once. */
  private final Entry ends = new Entry();

  private int pendingEntries;
  private int hand;
  private int snapshots;
  private long bytes;
  private long checkAtBytes;
  private long allowedBytes;
  private long pendingRows;
  private int mostPendingRows = PendingLimit.USUAL_ROWS;

  /** The state of one key and namespace. */
  static class Entry extends Sizes.Sized {
    byte[] prefix = CachedState.NOTHING;
    int keyGroup;
    private @Nullable CachedState<?, ?, ?, ?> owner;
    private Entry older = this;
    private Entry newer = this;
    private long handle;
    private long bytes;
    private int pendingRows;
    private int writtenEarlyAfter = -1;
    private boolean isUsed;

    /** Makes the rows equal to the objects. The operator may go on changing them afterwards. */
    void writeBack() throws IOException {}

    /** Notes that the operator has no object any more that it may change without saying so. */
    void settle() {}

    final boolean isCached() {
      return owner != null;
    }

    final boolean isPending() {
      return pendingRows > 0;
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

  ObjectCache(HeapShare share, boolean isCheckpointed, Supplier<Path> scratch) {
    this.scratch = scratch;
    this.share = share;
    this.isCheckpointed = isCheckpointed;
  }

  /** Returns a state's entry for a prefix, or null. */
  @Nullable Entry find(Object owner, RowKey row, int hash) {
    Entry entry = index.find(owner, row, hash);
    if (entry != null) {
      entry.isUsed = true;
    }
    return entry;
  }

  void add(CachedState<?, ?, ?, ?> owner, RowKey row, int hash, Entry entry) {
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
    Objects.requireNonNull(entry.owner).forget(entry);
    entry.owner = null;
    bytes -= entry.bytes;
    if (entry.isPending()) {
      unlink(entry);
    }
  }

  /** Sets the estimate of the heap that an entry's objects take. */
  void resize(Entry entry, long objectBytes) {
    long all = OVERHEAD_BYTES + entry.prefix.length + objectBytes;
    bytes += entry.isCached() ? all - entry.bytes : 0;
    entry.bytes = all;
  }

  /**
   * Notes that an entry must be written back, with about this many rows in all.
   *
   * @param rewrittenBytes the size of the values that replace stored ones. It stops counting once
   *     the entry has been written early, or large values would be written for most records.
   */
  void setPending(Entry entry, int rows, long newBytes, long rewrittenBytes) {
    if (!entry.isCached()) {
      return;
    }
    long written = newBytes + (entry.writtenEarlyAfter == snapshots ? 0 : rewrittenBytes);
    int cost = (int) Math.min(MAX_ENTRY_ROWS, Math.max(1, rows + written / BYTES_PER_ROW));
    if (!entry.isPending()) {
      link(entry);
    }
    pendingRows += cost - entry.pendingRows;
    entry.pendingRows = cost;
  }

  private void link(Entry entry) {
    entry.older = ends.older;
    entry.newer = ends;
    ends.older.newer = entry;
    ends.older = entry;
    pendingEntries++;
  }

  private void unlink(Entry entry) {
    entry.older.newer = entry.newer;
    entry.newer.older = entry.older;
    entry.older = ends;
    entry.newer = ends;
    pendingEntries--;
    pendingRows -= entry.pendingRows;
    entry.pendingRows = 0;
  }

  /** Runs an action before the next eviction or snapshot. Each owner may have one. */
  void afterCall(Object owner, ThrowingRunnable<IOException> action) {
    afterCall.put(owner, action);
  }

  private void endCall() throws IOException {
    if (!afterCall.isEmpty()) {
      for (ThrowingRunnable<IOException> action : afterCall.values()) {
        action.run();
      }
      afterCall.clear();
    }
  }

  /** Brings the cache within its limits. The operator must not be using any of its objects. */
  void trim() throws IOException {
    endCall();
    if (pendingRows > mostPendingRows) {
      while (pendingRows > mostPendingRows - EARLY_ROWS && pendingEntries > FEW_ENTRIES) {
        ends.newer.writtenEarlyAfter = snapshots;
        settle(ends.newer);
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
    allowedBytes = share.use(bytes);
    if (bytes > allowedBytes) {
      long wanted = allowedBytes - Math.min(STEP_BYTES, allowedBytes / 8);
      while (bytes > wanted) {
        hand = (hand + 1) % index.positions();
        Entry entry = index.at(hand);
        if (entry != null && entry.isUsed) {
          entry.isUsed = false;
        } else if (entry != null) {
          evict(entry);
        }
      }
      allowedBytes = share.use(bytes);
    }
    checkAtBytes = Math.min(allowedBytes, bytes + STEP_BYTES);
  }

  long allowedBytes() {
    return allowedBytes;
  }

  /**
   * Writes an entry back, and forgets it. The operator must not be using its objects. The entry of
   * a pinned state stays, and only ceases to count.
   */
  void evict(Entry entry) throws IOException {
    if (Objects.requireNonNull(entry.owner).isPinned()) {
      bytes -= entry.bytes;
      entry.bytes = 0;
      return;
    }
    settle(entry);
    remove(entry);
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
    evict(entry);
    return entry.bytes;
  }

  private void settle(Entry entry) throws IOException {
    if (entry.isPending()) {
      entry.writeBack();
      entry.settle();
      unlink(entry);
    }
  }

  /** Writes all changes, for a snapshot. The operator must not be using any of its objects. */
  void flush() throws IOException {
    endCall();
    snapshots++;
    while (ends.newer != ends) {
      settle(ends.newer);
    }
  }

  /** Writes all changes in the middle of the operator's call, so that the rows can be scanned. */
  void writeBack() throws IOException {
    for (Entry entry = ends.newer; entry != ends; entry = entry.newer) {
      entry.writeBack();
    }
  }

  /** Gives the cache's share back. Pending entries can still be flushed. */
  void release() {
    var unused = share.use(0);
  }
}
