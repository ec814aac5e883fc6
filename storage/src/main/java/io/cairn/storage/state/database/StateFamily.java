package io.cairn.storage.state.database;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.bare.ByteRange;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.rows.EncodedKey;
import io.cairn.storage.state.rows.EntryMap;
import io.cairn.storage.state.rows.RowCache;
import io.cairn.storage.state.rows.WriteBuffer;
import io.cairn.storage.state.rows.WrittenSpans;
import io.cairn.storage.state.value.KeyVisitor;
import io.cairn.storage.state.value.StateAccessException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Reads and writes the rows of one keyed state. A <i>row</i> is a key-value pair in RocksDB, and
 * all rows of the state are in one column family. Only the task thread that owns the state store
 * may use this class.
 *
 * <p>A keyed operator reads and writes a row for every record, and a call into RocksDB costs more
 * than all the operator's other work. Reads and writes therefore go through a {@link RowCache}. The
 * writes that leave it are batched in the {@link WriteBuffer}. Both are flushed before each
 * snapshot or scan.
 */
public final class StateFamily {

  /** Writing this many rows delays a checkpoint barrier by a few milliseconds. */
  private static final int MAX_DIRTY_ROWS = 4 << 10;

  private final RocksDB db;
  private final ColumnFamilyHandle handle;
  private final WriteOptions writeOptions;
  private final WritePressure pressure;
  private final ChangeRecorder recorder;
  private final int id;
  private final WriteBuffer pending;
  private final RowCache cache;
  private final EncodedKey encoded = new EncodedKey();
  private final ByteRange found = new ByteRange();
  private final AtomicLong cacheBudget;
  private @Nullable WrittenSpans spans;

  /**
   * Creates an instance. The first four arguments belong to the {@link StateDatabase}, which also
   * closes them.
   *
   * @param cacheBudget the number of bytes that all caches of this process together may still
   *     allocate
   */
  StateFamily(
      RocksDB db,
      ColumnFamilyHandle handle,
      WriteOptions writeOptions,
      WritePressure pressure,
      AtomicLong cacheBudget,
      ChangeRecorder recorder) {
    this.pressure = pressure;
    this.db = db;
    this.handle = handle;
    this.writeOptions = writeOptions;
    this.recorder = recorder;
    this.id = handle.getID();
    this.pending = new WriteBuffer(id);
    this.cache = new RowCache(this::writeUncached, cacheBudget, MAX_DIRTY_ROWS);
    this.cacheBudget = cacheBudget;
  }

  /**
   * Returns the index that tells which rows have been written in each span. Only a state that
   * groups its rows by <i>span</i>, which is a numbered period of time, uses this index. The index
   * is emptied together with the cache.
   *
   * @param newestStored the latest span that already has a row
   */
  public WrittenSpans writtenSpans(long newestStored) {
    if (spans == null) {
      spans = new WrittenSpans(cacheBudget, newestStored);
    }
    return spans;
  }

  /** Visits a row. */
  public interface RowVisitor {
    void visit(byte[] key, byte[] value) throws RocksDBException;
  }

  /** Returns the value of a row, or null if there is none. */
  public byte @Nullable [] get(byte[] key) {
    int at = cache.findWhole(encoded.set(key));
    if (at != EntryMap.NONE) {
      ByteRange value = cache.value(at, found);
      return value == null ? null : value.toByteArray();
    }
    byte[] stored = getUncached(key, key.length);
    cache.remember(encoded, stored);
    return stored;
  }

  public void put(byte[] key, byte[] value) {
    cache.put(encoded.set(key), value, 0, value.length);
  }

  /** Writes a row without caching it. Use this for rows that are never read with {@link #get}. */
  public void putUncached(byte[] key, byte[] value) {
    cache.putUncached(encoded.set(key), value, 0, value.length);
  }

  /** Writes a row that leaves a cache. The row's key and its value are parts of one array. */
  public void writeUncached(
      WriteBuffer.Kind kind, byte[] bytes, int key, int keyLength, int value, int valueLength) {
    if (!pending.hasRoom(keyLength, valueLength)) {
      writeBatch();
    }
    if (pending.hasRoom(keyLength, valueLength)) {
      pending.add(kind, bytes, key, keyLength, value, valueLength);
      return;
    }
    try {
      pressure.writing(1, keyLength + valueLength);
      switch (kind) {
        case VALUE ->
            db.put(handle, writeOptions, bytes, key, keyLength, bytes, value, valueLength);
        case MERGE ->
            db.merge(handle, writeOptions, bytes, key, keyLength, bytes, value, valueLength);
        case DELETION -> db.delete(handle, writeOptions, bytes, key, keyLength);
      }
      recorder.wrote(
          logged(kind),
          id,
          ByteBuffer.wrap(bytes, key, keyLength),
          kind == WriteBuffer.Kind.DELETION
              ? ByteBuffer.allocate(0)
              : ByteBuffer.wrap(bytes, value, valueLength));
    } catch (RocksDBException e) {
      throw failed("write", e);
    }
  }

  private static ChangelogFile.Kind logged(WriteBuffer.Kind kind) {
    return switch (kind) {
      case VALUE -> ChangelogFile.Kind.VALUE;
      case MERGE -> ChangelogFile.Kind.APPEND;
      case DELETION -> ChangelogFile.Kind.DELETION;
    };
  }

  /** Reads the row whose key is the first {@code length} bytes of an array, without the cache. */
  public byte @Nullable [] getUncached(byte[] key, int length) {
    writeBatch();
    try {
      return db.get(handle, key, 0, length);
    } catch (RocksDBException e) {
      throw failed("read", e);
    }
  }

  /** Appends to a row without reading it. */
  public void append(byte[] key, byte[] value) {
    cache.append(encoded.set(key), value, 0, value.length);
  }

  public void delete(byte[] key) {
    cache.delete(encoded.set(key));
  }

  /** Deletes a row that is never read with {@link #get}. */
  public void deleteUncached(byte[] key) {
    cache.deleteUncached(encoded.set(key));
  }

  /**
   * Deletes the rows from {@code from} inclusive to {@code until} exclusive, with one tombstone.
   */
  public void deleteRange(byte[] from, byte[] until) {
    deleteUnread(from, until);
    close(); // Empty the cache, which would otherwise still return the deleted rows.
  }

  /**
   * Deletes a range of rows without emptying the cache. The rows must never be read again.
   *
   * <p>The range should not overlap earlier ones. RocksDB cuts the range tombstones of a memtable
   * at each other's ends, so overlapping ones cost the square of their number.
   */
  public void deleteUnread(byte[] from, byte[] until) {
    flush();
    try {
      pressure.deletingRange(id, from.length + until.length);
      db.deleteRange(handle, writeOptions, from, until);
      recorder.wrote(
          ChangelogFile.Kind.RANGE_DELETION, id, ByteBuffer.wrap(from), ByteBuffer.wrap(until));
    } catch (RocksDBException e) {
      throw failed("delete", e);
    }
  }

  /**
   * Deletes a range of rows, and drops the files that lie entirely within it. A dropped file may
   * have held tombstones for rows in other files, so the new tombstone covers the whole range.
   *
   * <p>Unlike a write, this changes the files that a {@link BarrierFiles} is about to record. It
   * therefore waits for that collection.
   */
  public void dropRange(byte[] from, byte[] until) {
    pressure.awaitCollection();
    deleteRange(from, until);
    try {
      db.deleteFilesInRanges(handle, List.of(from, until), false);
    } catch (RocksDBException e) {
      throw failed("delete", e);
    }
  }

  /**
   * Reads a row directly from RocksDB, bypassing this class's cache and buffer. The row is expected
   * to be read only once, so it is not added to RocksDB's block cache. Any thread may call this
   * method.
   */
  public byte @Nullable [] stored(byte[] key) {
    try (ReadOptions once = new ReadOptions().setFillCache(false)) {
      return db.get(handle, once, key);
    } catch (RocksDBException e) {
      throw failed("read", e);
    }
  }

  /** Passes all buffered writes to RocksDB. */
  public void flush() {
    cache.flush();
    writeBatch();
  }

  private void writeBatch() {
    if (pending.isEmpty()) {
      return;
    }
    byte[] bytes = pending.batch();
    try (WriteBatch batch = new WriteBatch(bytes)) {
      pressure.writing(pending.count(), bytes.length);
      db.write(writeOptions, batch);
      recorder.wrote(bytes, pending.count());
      pending.clear();
    } catch (RocksDBException e) {
      throw failed("write", e);
    }
  }

  /**
   * Empties the cache and returns its memory to the budget. Buffered writes are not flushed,
   * because the database is not used after the store has closed. Only snapshots are durable.
   */
  void close() {
    cache.close();
    if (spans != null) {
      spans.giveUp(Long.MAX_VALUE);
    }
  }

  public boolean hasPrefix(byte[] prefix) {
    return !scan(prefix, successor(prefix), true, rows -> {});
  }

  /**
   * Passes the reader an iterator over the rows from {@code from} inclusive to {@code until}
   * exclusive. Returns whether the reader has left no row.
   *
   * @param fillsCache whether the rows are added to RocksDB's block cache
   */
  public boolean scan(
      byte[] from, byte[] until, boolean fillsCache, Consumer<RocksIterator> reader) {
    flush();
    try (Slice bound = new Slice(until);
        ReadOptions options =
            new ReadOptions().setIterateUpperBound(bound).setFillCache(fillsCache);
        RocksIterator rows = db.newIterator(handle, options)) {
      rows.seek(from);
      reader.accept(rows);
      rows.status();
      return !rows.isValid();
    } catch (RocksDBException e) {
      throw failed("scan", e);
    }
  }

  /** Visits a row, and returns whether the scan should continue. */
  public interface RowSearch {
    boolean visit(byte[] key, byte[] value);
  }

  /**
   * Visits the rows whose keys start with the prefix, in key order. The scan begins at the key
   * {@code from}, and ends early if the visitor returns false.
   */
  public void search(byte[] from, byte[] prefix, RowSearch search) {
    scan(
        from,
        successor(prefix),
        true,
        rows -> {
          while (rows.isValid() && search.visit(rows.key(), rows.value())) {
            rows.next();
          }
        });
  }

  /**
   * Visits the rows whose keys start with the prefix, in key order. The scan does not see the
   * visitor's writes.
   */
  public void forEachRow(byte[] prefix, RowVisitor visitor) {
    forEachRow(prefix, successor(prefix), visitor);
  }

  public void deletePrefix(byte[] prefix) {
    forEachRow(prefix, (key, value) -> delete(key));
  }

  /**
   * Visits each record key that has at least one row in the task's key groups. A record key with
   * several rows is visited only once.
   */
  public void forEachKey(CurrentKey currentKey, KeyVisitor visitor) {
    KeyGroupRange range = currentKey.range();
    byte[][] previous = {new byte[0]};
    try {
      forEachRow(
          CurrentKey.groupPrefix(range.first()),
          CurrentKey.groupPrefix(range.last() + 1),
          (row, value) -> {
            if (previous[0].length == 0 || !startsWith(row, previous[0])) {
              ByteBuffer header = ByteBuffer.wrap(row);
              int keyGroup = header.getShort();
              int end = CurrentKey.HEADER_BYTES + header.getInt();
              byte[] key = Arrays.copyOfRange(row, CurrentKey.HEADER_BYTES, end);
              previous[0] = Arrays.copyOf(row, end);
              currentKey.set(key, keyGroup);
              visitor.visit(key, keyGroup);
            }
          });
    } finally {
      currentKey.clear();
    }
  }

  /**
   * Returns the first rows in the range from {@code from} inclusive to {@code until} exclusive. The
   * result has no more than {@code most} rows.
   */
  public SortedMap<byte[], byte[]> firstRows(byte[] from, byte[] until, int most) {
    SortedMap<byte[], byte[]> first = new TreeMap<>(Arrays::compareUnsigned);
    scan(
        from,
        until,
        true,
        rows -> {
          for (; rows.isValid() && first.size() < most; rows.next()) {
            first.put(rows.key(), rows.value());
          }
        });
    return first;
  }

  /**
   * Returns the key of the last row from {@code from} inclusive to {@code until} exclusive, or null
   * if there is none.
   */
  public byte @Nullable [] lastRow(byte[] from, byte[] until) {
    flush();
    try (Slice least = new Slice(from);
        Slice bound = new Slice(until);
        ReadOptions options =
            new ReadOptions().setIterateLowerBound(least).setIterateUpperBound(bound);
        RocksIterator rows = db.newIterator(handle, options)) {
      rows.seekToLast();
      rows.status();
      return rows.isValid() ? rows.key() : null;
    } catch (RocksDBException e) {
      throw failed("scan", e);
    }
  }

  /**
   * Visits the rows from {@code from} inclusive to {@code until} exclusive in key order. The scan
   * does not see the visitor's writes.
   */
  public void forEachRow(byte[] from, byte[] until, RowVisitor visitor) {
    flush();
    try (Slice bound = new Slice(until);
        ReadOptions options = new ReadOptions().setIterateUpperBound(bound);
        RocksIterator rows = db.newIterator(handle, options)) {
      for (rows.seek(from); rows.isValid(); rows.next()) {
        visitor.visit(rows.key(), rows.value());
      }
      rows.status();
    } catch (RocksDBException e) {
      throw failed("scan", e);
    }
  }

  private static boolean startsWith(byte[] row, byte[] prefix) {
    return row.length >= prefix.length
        && Arrays.equals(row, 0, prefix.length, prefix, 0, prefix.length);
  }

  /**
   * Returns the smallest key that is greater than all keys with the prefix. Such a key exists
   * unless the prefix consists only of 0xff bytes. That cannot happen, because a prefix begins with
   * a key group, whose first byte is at most 0x7f.
   */
  public static byte[] successor(byte[] prefix) {
    byte[] next = prefix.clone();
    int last = next.length - 1;
    while (next[last] == (byte) 0xff) {
      last--;
    }
    next[last]++;
    return Arrays.copyOf(next, last + 1);
  }

  private static StateAccessException failed(String action, RocksDBException cause) {
    return new StateAccessException("cannot " + action + " keyed state", cause);
  }
}
