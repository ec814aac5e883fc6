package io.cairn.storage.state;

import io.cairn.storage.state.rows.EncodedKey;
import io.cairn.storage.state.rows.EntryMap;
import io.cairn.storage.state.rows.RowOrder;
import io.cairn.storage.state.rows.WriteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The write-back cache of one {@link RowTable}. A table is one named keyed state, and a row is one
 * of its key-value pairs. A row that changes many times between two flushes is written to RocksDB
 * once. A row that is created and deleted between two flushes is never written, and leaves no
 * tombstone.
 *
 * <p>The cache has two generations. Entries are created and changed in the young one. An entry of
 * the old generation moves to the young one when it is used. When the young generation is full, its
 * changes are flushed and it becomes the old generation. The entries of the previous old generation
 * are evicted.
 *
 * <p>The generations grow only if the table's rows are used again after they have left the young
 * generation. So a table that is only written takes nothing from the memory budget that all caches
 * of the process share.
 *
 * <p>A position that a method returns refers to {@link #entries}. It is valid until the next call
 * of {@link #find} or {@link #reserve}.
 */
final class TableCache {

  /** The flags of an entry that says nothing about its row. */
  static final int UNKNOWN = 0;

  /**
   * The entry holds the row's whole value. If the value in RocksDB equals the first n bytes of this
   * value, the entry's int field <i>mark</i> can be n, and a flush appends only the rest. With a
   * mark of 0, a flush writes the whole value.
   */
  static final int VALUE = 1;

  /** The row does not exist. */
  static final int ABSENT = 2;

  /**
   * The entry holds bytes to append to the value in RocksDB. Such an entry is always {@link
   * #DIRTY}.
   */
  static final int APPENDED = 4;

  /** The entry holds a change that RocksDB does not have yet. */
  static final int DIRTY = 8;

  /** RocksDB is known to have no row with this key. */
  static final int UNSTORED = 16;

  /** A generation may have this size without asking the budget. Any entry fits into it. */
  private static final int FREE_BYTES = 4 * EncodedKey.MAX_ENTRY_BYTES;

  private static final int MAX_GENERATION_BYTES = 32 << 20;

  /**
   * The generations grow if there was at least one late reuse for this many entries. A late reuse
   * is an access to a row that has left the young generation.
   */
  private static final int ENTRIES_PER_REUSE = 32;

  /** One step of growth takes at most the remaining memory budget divided by this number. */
  private static final int BUDGET_DIVISOR = 4;

  /**
   * The maximum number of changed rows. The cache is flushed at each checkpoint barrier, and
   * RocksDB needs about a microsecond for each row.
   */
  private static final int MAX_DIRTY_ROWS = 16 << 10;

  private static final int MAX_DIRTY_BYTES = 4 << 20;
  private static final int FIRST_DIRTY_ROWS = 16;

  private final TableFamily family;
  private final AtomicLong budget;
  private EntryMap young = new EntryMap();
  private EntryMap old = new EntryMap();
  private int wantedBytes = FREE_BYTES;
  private long takenBytes;
  private int lateReuses;

  /** The entries that have become dirty since the last flush. Some may be clean again. */
  private int[] dirty = new int[FIRST_DIRTY_ROWS];

  private RowOrder order = new RowOrder(FIRST_DIRTY_ROWS);
  private int dirtyRows;
  private int dirtyBytes;
  private long flushes;

  TableCache(TableFamily family, AtomicLong budget) {
    this.family = family;
    this.budget = budget;
  }

  /** Returns whether a row with a value of this length can be cached. */
  static boolean fits(EncodedKey key, int valueLength) {
    return valueLength <= EncodedKey.MAX_ENTRY_BYTES - key.length();
  }

  /** Returns the young generation. */
  EntryMap entries() {
    return young;
  }

  /**
   * Returns the position of a key's entry, or {@link EntryMap#NONE} if the cache knows nothing
   * about the key.
   */
  int find(EncodedKey key) {
    if (young.count() == 0 && old.count() == 0) {
      return EntryMap.NONE;
    }
    int at = young.find(key);
    if (at == EntryMap.NONE) {
      int before = old.find(key);
      if (before == EntryMap.NONE) {
        return EntryMap.NONE;
      }
      at = move(key, old, before, 0);
    }
    return young.flags(at) == UNKNOWN ? EntryMap.NONE : at;
  }

  /**
   * Returns the position of a key's entry, which then has room for a value of the given length. The
   * entry is created if necessary. This method may flush or evict the entry, so the caller must
   * read its flags afterwards.
   */
  int reserve(EncodedKey key, int valueLength) {
    int at = young.find(key);
    if (at == EntryMap.NONE) {
      return move(key, old, old.find(key), valueLength);
    }
    int room = young.valueRoom(at);
    return room >= valueLength
        ? at
        : move(
            key, young, at, Math.max(valueLength, Math.min(2 * room, EncodedKey.MAX_ENTRY_BYTES)));
  }

  /** Adds a young entry, which takes over the content of the entry {@code from} if there is one. */
  private int move(EncodedKey key, EntryMap source, int from, int valueRoom) {
    boolean found = from != EntryMap.NONE;
    lateReuses += found && source == old ? 1 : 0;
    int room = found ? Math.max(valueRoom, source.valueLength(from)) : valueRoom;
    while (!young.hasRoom(key, room)) {
      if (!grow()) {
        found &= source == young;
        rotate();
      }
    }
    int at = young.add(key, room);
    if (found) {
      young.setValue(at, 0, source.data(), source.valueOffset(from), source.valueLength(from));
      young.setMark(at, source.mark(from));
      setFlags(at, source.flags(from));
      source.setFlags(from, UNKNOWN);
    }
    return at;
  }

  /** Sets the flags of an entry. An entry may only become dirty through this method. */
  void setFlags(int at, int flags) {
    if ((flags & ~young.flags(at) & DIRTY) != 0) {
      if (dirtyRows == dirty.length) {
        dirty = Arrays.copyOf(dirty, 2 * dirtyRows);
        order = new RowOrder(dirty.length);
      }
      dirty[dirtyRows++] = at;
      dirtyBytes += young.keyLength(at) + young.valueRoom(at);
    }
    young.setFlags(at, flags);
  }

  /** Forgets what the cache knows about a key, including a change that is not flushed yet. */
  void discard(EncodedKey key) {
    int at = find(key);
    if (at != EntryMap.NONE) {
      young.setFlags(at, UNKNOWN);
    }
  }

  /** Records that the table had to read from RocksDB what a larger cache might have held. */
  void missed() {
    lateReuses++;
  }

  /** Flushes the cache if it holds too many changes. The table calls this before each write. */
  void limitChanges() {
    if (dirtyRows >= MAX_DIRTY_ROWS || dirtyBytes >= MAX_DIRTY_BYTES) {
      flush();
    }
  }

  /** Returns a number that grows with each flush. */
  long flushes() {
    return flushes;
  }

  /** Passes all changes to the column family, approximately in the order of their keys. */
  void flush() {
    if (dirtyRows == 0) {
      return;
    }
    order.clear();
    for (int i = 0; i < dirtyRows; i++) {
      order.add(young.keyOffset(dirty[i]), young.keyLength(dirty[i]));
    }
    order.sort(young.data());
    for (int i = 0; i < dirtyRows; i++) {
      flush(dirty[order.write(i)]);
    }
    dirtyRows = 0;
    dirtyBytes = 0;
    flushes++;
  }

  /** Passes the change of one entry to the column family, if the entry is dirty. */
  void flush(int at) {
    int flags = young.flags(at);
    if ((flags & DIRTY) == 0) {
      return;
    }
    int key = young.keyOffset(at);
    int keyLength = young.keyLength(at);
    if ((flags & ABSENT) != 0) {
      family.delete(young.data(), key, keyLength);
      young.setFlags(at, ABSENT | UNSTORED);
      return;
    }
    boolean whole = (flags & VALUE) != 0;
    int stored = whole ? young.mark(at) : 0;
    int length = young.valueLength(at);
    family.write(
        whole && stored == 0 ? WriteBuffer.Kind.VALUE : WriteBuffer.Kind.MERGE,
        young.data(),
        key,
        keyLength,
        key + keyLength + stored,
        length - stored);
    young.setMark(at, length);
    young.setFlags(at, whole ? VALUE : UNKNOWN);
  }

  private boolean grow() {
    int size = young.data().length;
    if (size >= wantedBytes) {
      return false;
    }
    if (size >= FREE_BYTES) {
      long more = young.memoryBytes();
      long left = budget.get();
      if (more > left / BUDGET_DIVISOR || !budget.compareAndSet(left, left - more)) {
        return false;
      }
      takenBytes += more;
    }
    young.grow();
    return true;
  }

  private void rotate() {
    flush();
    if (lateReuses > young.count() / ENTRIES_PER_REUSE) {
      wantedBytes = Math.max(wantedBytes, Math.min(2 * young.data().length, MAX_GENERATION_BYTES));
    }
    lateReuses = 0;
    EntryMap emptied = old;
    emptied.clear();
    old = young;
    young = emptied;
  }

  /** Returns the memory to the budget. Changes that are not flushed are lost. */
  void close() {
    budget.addAndGet(takenBytes);
    takenBytes = 0;
    young = new EntryMap();
    old = new EntryMap();
    dirtyRows = 0;
  }
}
