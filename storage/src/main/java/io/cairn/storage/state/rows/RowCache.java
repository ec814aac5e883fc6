package io.cairn.storage.state.rows;

import io.cairn.api.bare.ByteRange;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The write-back cache of one keyed state, for both Cairn's own API and Flink jobs. A row is one of
 * the state's key-value pairs. A row that changes many times between two flushes is written to
 * RocksDB once. A row that is created and deleted between two flushes is never written, and leaves
 * no tombstone.
 *
 * <p>The cache has two generations. Entries are created and changed in the young one. An entry of
 * the old generation moves to the young one when it is used. When the young generation is full, its
 * changes are flushed and it becomes the old generation. The entries of the previous old generation
 * are evicted.
 *
 * <p>The generations grow only if the state's rows are used again after they have left the young
 * generation. So a state that is only written takes nothing from the memory budget that all caches
 * of the process share.
 *
 * <p>A position that a method returns refers to {@link #entries}. It is valid until the next call
 * of {@link #find} or {@link #reserve}. Only the task thread that owns the state store may use this
 * class.
 */
public final class RowCache {

  /** The flags of an entry that says nothing about its row. */
  public static final int UNKNOWN = 0;

  /**
   * The entry holds the row's whole value. If the value in RocksDB equals the first n bytes of this
   * value, the entry's field <i>mark</i> can be n, and a flush appends only the rest. With a mark
   * of 0, a flush writes the whole value.
   */
  public static final int VALUE = 1;

  /** The row does not exist. */
  public static final int ABSENT = 2;

  /**
   * The entry holds bytes to append to the value in RocksDB. Such an entry is always {@link
   * #DIRTY}.
   */
  private static final int APPENDED = 4;

  /** The entry holds a change that RocksDB does not have yet. */
  private static final int DIRTY = 8;

  /** RocksDB is known to have no row with this key. */
  private static final int UNSTORED = 16;

  /** A generation may have this size without asking the budget. Any entry fits into it. */
  private static final int FREE_BYTES = 5 * EncodedKey.MAX_ENTRY_BYTES;

  /** The largest generation has room for a million small rows. */
  private static final int MAX_GENERATION_BYTES = 48 << 20;

  /**
   * A full young generation grows if there was at least one late reuse for this many entries. A
   * late reuse is an access to a row that has left the young generation.
   */
  private static final int ENTRIES_PER_REUSE = 32;

  /** One step of growth takes at most the remaining memory budget divided by this number. */
  private static final int BUDGET_DIVISOR = 2;

  private static final byte[] NOTHING = {};

  private static final int MAX_DIRTY_BYTES = 4 << 20;
  private static final int FIRST_DIRTY_ROWS = 16;

  private final Store store;
  private final AtomicLong budget;
  private final int maxDirtyRows;
  private EntryMap young = new EntryMap();
  private EntryMap old = new EntryMap();

  private long takenBytes;
  private int lateReuses;

  /** The entries that have become dirty since the last flush. Some may be clean again. */
  private int[] dirty = new int[FIRST_DIRTY_ROWS];

  private RowOrder order = new RowOrder(FIRST_DIRTY_ROWS);
  private int dirtyRows;
  private int dirtyBytes;
  private long flushes;

  /** Takes the writes that leave the cache. */
  public interface Store {
    /** Writes a row whose key and value are parts of one array. */
    void write(
        WriteBuffer.Kind kind, byte[] data, int key, int keyLength, int value, int valueLength);

    /** Returns false if a row is definitely not stored. */
    default boolean mayHave(EncodedKey key) {
      return true;
    }
  }

  /**
   * Creates an empty cache.
   *
   * @param budget the number of bytes that all caches of this process together may still allocate
   * @param maxDirtyRows the number of changed rows at which the cache is flushed. It is also
   *     flushed at each checkpoint barrier, and RocksDB needs about a microsecond for each row.
   */
  public RowCache(Store store, AtomicLong budget, int maxDirtyRows) {
    this.maxDirtyRows = maxDirtyRows;
    this.store = store;
    this.budget = budget;
  }

  /** Returns whether a row with a value of this length can be cached. */
  public static boolean fits(EncodedKey key, int valueLength) {
    return valueLength <= EncodedKey.MAX_ENTRY_BYTES - key.length();
  }

  /**
   * Returns the position of the entry that says what a row's value is, or that the row is absent.
   * After {@link EntryMap#NONE}, the store has all changes of the row.
   */
  public int findWhole(EncodedKey row) {
    int at = find(row);
    if (at != EntryMap.NONE && (young.flags(at) & APPENDED) != 0) {
      flush(at);
      return EntryMap.NONE;
    }
    return at;
  }

  /** Points a view to the value of an entry and returns it, or returns null for an absent row. */
  public @Nullable ByteRange value(int at, ByteRange view) {
    return (young.flags(at) & ABSENT) != 0
        ? null
        : view.set(young.data(), young.valueOffset(at), young.valueLength(at));
  }

  /** Caches what has been read from the store. A null value says that the row does not exist. */
  public void remember(EncodedKey row, byte @Nullable [] stored) {
    byte[] value = stored == null ? NOTHING : stored;
    if (fits(row, value.length)) {
      int at = reserve(row, value.length);
      young.setValue(at, 0, value, 0, value.length);
      young.setMark(at, value.length);
      setFlags(at, stored == null ? ABSENT | UNSTORED : VALUE);
      if (stored != null) {
        missed();
      }
    }
  }

  /** Sets the value of a row. */
  public void put(EncodedKey row, byte[] bytes, int offset, int length) {
    if (!fits(row, length)) {
      putUncached(row, bytes, offset, length);
      return;
    }
    limitChanges();
    int at = reserve(row, length);
    if (young.flags(at) != VALUE || !young.hasValue(at, bytes, offset, length)) {
      young.setValue(at, 0, bytes, offset, length);
      young.setMark(at, 0);
      setFlags(at, VALUE | DIRTY | (knownFlags(at, row) & UNSTORED));
    }
  }

  /** Sets the value of a row directly in the store. */
  public void putUncached(EncodedKey row, byte[] bytes, int offset, int length) {
    discard(row);
    writeThrough(WriteBuffer.Kind.VALUE, row, bytes, offset, length);
  }

  /**
   * Appends to the value of a row without reading it. RocksDB stores each append as an entry that a
   * read must visit, so combining them here also makes reads faster.
   */
  public void append(EncodedKey row, byte[] bytes, int offset, int length) {
    limitChanges();
    int at = find(row);
    int cached = at == EntryMap.NONE ? 0 : young.valueLength(at);
    if (at != EntryMap.NONE && !(fits(row, length) && fits(row, cached + length))) {
      flush(at);
      setFlags(at, UNKNOWN);
      cached = 0;
    }
    if (!fits(row, length)) {
      writeThrough(WriteBuffer.Kind.MERGE, row, bytes, offset, length);
      return;
    }
    at = reserve(row, cached + length);
    int flags = knownFlags(at, row);
    boolean continues = (flags & (VALUE | APPENDED)) != 0;
    if (!continues) {
      young.setMark(at, 0);
      flags = flags == UNKNOWN ? APPENDED : VALUE | (flags & UNSTORED);
    }
    young.setValue(at, continues ? young.valueLength(at) : 0, bytes, offset, length);
    setFlags(at, flags | DIRTY);
  }

  /** Deletes a row. It gets no tombstone if the store is known to lack it. */
  public void delete(EncodedKey row) {
    if (!fits(row, 0)) {
      deleteUncached(row);
      return;
    }
    limitChanges();
    int at = reserve(row, 0);
    young.setValueLength(at, 0);
    setFlags(at, ABSENT | ((young.flags(at) & UNSTORED) != 0 ? UNSTORED : DIRTY));
  }

  /** Deletes a row directly in the store. */
  public void deleteUncached(EncodedKey row) {
    discard(row);
    writeThrough(WriteBuffer.Kind.DELETION, row, NOTHING, 0, 0);
  }

  /** Returns the flags of an entry, or those of an absent row if only the store knows that. */
  private int knownFlags(int at, EncodedKey row) {
    int flags = young.flags(at);
    return flags == UNKNOWN && !store.mayHave(row) ? ABSENT | UNSTORED : flags;
  }

  private void writeThrough(
      WriteBuffer.Kind kind, EncodedKey row, byte[] bytes, int offset, int length) {
    store.write(kind, row.followedBy(bytes, offset, length), 0, row.length(), row.length(), length);
  }

  /** Returns the young generation. */
  public EntryMap entries() {
    return young;
  }

  /**
   * Returns the position of a key's entry, or {@link EntryMap#NONE} if the cache knows nothing
   * about the key.
   */
  public int find(EncodedKey key) {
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
  public int reserve(EncodedKey key, int valueLength) {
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
  public void setFlags(int at, int flags) {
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
  private void discard(EncodedKey key) {
    int at = find(key);
    if (at != EntryMap.NONE) {
      young.setFlags(at, UNKNOWN);
    }
  }

  /** Records that the state had to read from RocksDB what a larger cache might have held. */
  public void missed() {
    lateReuses++;
  }

  /** Flushes the cache if it holds too many changes. */
  private void limitChanges() {
    if (dirtyRows >= maxDirtyRows || dirtyBytes >= MAX_DIRTY_BYTES) {
      flush();
    }
  }

  /** Returns a number that grows with each flush. */
  public long flushes() {
    return flushes;
  }

  /** Passes all changes to the store, approximately in the order of their keys. */
  public void flush() {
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

  /** Passes the change of one entry to the store, if the entry is dirty. */
  private void flush(int at) {
    int flags = young.flags(at);
    if ((flags & DIRTY) == 0) {
      return;
    }
    int key = young.keyOffset(at);
    int keyLength = young.keyLength(at);
    if ((flags & ABSENT) != 0) {
      store.write(WriteBuffer.Kind.DELETION, young.data(), key, keyLength, 0, 0);
      young.setFlags(at, ABSENT | UNSTORED);
      return;
    }
    boolean whole = (flags & VALUE) != 0;
    int stored = whole ? young.mark(at) : 0;
    int length = young.valueLength(at);
    store.write(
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
    long more = young.growthBytes();
    long size = young.memoryBytes() + more;
    if (size > FREE_BYTES) {
      boolean isUseful = lateReuses > young.count() / ENTRIES_PER_REUSE;
      if (!isUseful || size > MAX_GENERATION_BYTES) {
        return false;
      }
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

    lateReuses = 0;
    EntryMap emptied = old;
    emptied.clear();
    old = young;
    young = emptied;
  }

  /** Returns the memory to the budget. Changes that are not flushed are lost. */
  public void close() {
    budget.addAndGet(takenBytes);
    takenBytes = 0;
    young = new EntryMap();
    old = new EntryMap();
    dirtyRows = 0;
    dirtyBytes = 0;
  }
}
