package io.cairn.storage.state;

import io.cairn.api.KeyGroupRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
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
 * The rows of one state, read through a cache and written in batches. Of the store's owner thread.
 *
 * <p>Each record of a keyed operator reads and writes a row, and a call of RocksDB costs more than
 * the rest. What the {@link RowCache} or {@link RecentRows} know of a row is the newest there is.
 * The {@link WriteBuffer} holds the last few hundred writes and is emptied before a snapshot or a
 * scan. It does not hold them back for longer: then each barrier would have to wait for all writes
 * since the one before.
 */
final class StateFamily {

  private static final byte[] NOTHING = new byte[0];

  private final RocksDB db;
  private final ColumnFamilyHandle handle;
  private final WriteOptions writeOptions;
  private final WritePressure pressure;
  private final WriteBuffer pending;
  private final RowCache known;
  private final RecentRows recent;
  private final AtomicLong cacheBudget;
  private @Nullable WrittenSpans spans;

  /** Newer than all that the others know of a row. */
  private final Appends appends = new Appends();

  /**
   * Borrows the first four from the database, which closes them.
   *
   * @param cacheBudget how many bytes the caches of this process may still take
   */
  StateFamily(
      RocksDB db,
      ColumnFamilyHandle handle,
      WriteOptions writeOptions,
      WritePressure pressure,
      AtomicLong cacheBudget) {
    this.pressure = pressure;
    this.db = db;
    this.handle = handle;
    this.writeOptions = writeOptions;
    this.pending = new WriteBuffer(handle.getID());
    this.known = new RowCache(cacheBudget);
    this.recent = new RecentRows(cacheBudget);
    this.cacheBudget = cacheBudget;
  }

  /**
   * For a state by spans of time: which rows the new spans have. It is closed with the caches.
   *
   * @param newestStored no later span has a row
   */
  WrittenSpans writtenSpans(long newestStored) {
    if (spans == null) {
      spans = new WrittenSpans(cacheBudget, newestStored);
    }
    return spans;
  }

  /** Visits a row. */
  interface RowVisitor {
    void visit(byte[] key, byte[] value) throws RocksDBException;
  }

  /** The value of a row, which the caller does not change. */
  byte @Nullable [] get(byte[] key) {
    return appends.behind(key, written(key));
  }

  private byte @Nullable [] written(byte[] key) {
    int hash = RowHash.of(key);
    byte[] cached = known.get(key, hash);
    if (cached != null) {
      return cached;
    }
    RecentRows.Known lately = recent.get(key, hash);
    if (lately != null) {
      return lately.value();
    }
    switch (pending.kindOf(key, hash)) {
      case VALUE -> {
        return pending.valueOf(key, hash);
      }
      case DELETION -> {
        return null;
      }
      case MERGE -> writeBatch();
      case NONE -> {}
    }
    try {
      byte[] stored = db.get(handle, key);
      if (stored != null && RowCache.fits(key, stored)) {
        var unused = known.put(key, hash, stored);
      } else {
        recent.put(key, hash, stored);
      }
      return stored;
    } catch (RocksDBException e) {
      throw failed("read", e);
    }
  }

  void put(byte[] key, byte[] value) {
    int hash = RowHash.of(key);
    if (RowCache.fits(key, value)) {
      recent.remove(key, hash);
    } else {
      recent.put(key, hash, value);
    }
    if (known.put(key, hash, value)) {
      write(WriteBuffer.Kind.VALUE, key, hash, value);
    }
  }

  /** The same for a row that is not read by itself: it takes no place in the cache. */
  void putUnseen(byte[] key, byte[] value) {
    int hash = RowHash.of(key);
    forget(key, hash);
    write(WriteBuffer.Kind.VALUE, key, hash, value);
  }

  /** Appends to the row, without reading it. Such a row is never {@link #put}. */
  void append(byte[] key, byte[] value) {
    if (!appends.add(key, value)) {
      appends.drain(this::merge);
    }
  }

  private void merge(byte[] key, byte[] value) {
    int hash = RowHash.of(key);
    forget(key, hash);
    write(WriteBuffer.Kind.MERGE, key, hash, value);
  }

  private void forget(byte[] key, int hash) {
    known.remove(key, hash);
    recent.remove(key, hash);
  }

  void delete(byte[] key) {
    appends.remove(key);
    int hash = RowHash.of(key);
    RecentRows.Known lately = recent.get(key, hash);
    if (lately != null && lately.value() == null) {
      return; // it is not there, and needs no tombstone
    }
    forget(key, hash);
    write(WriteBuffer.Kind.DELETION, key, hash, NOTHING);
  }

  /** Deletes all rows from one on and before another, at the cost of one. */
  void deleteRange(byte[] from, byte[] until) {
    close(); // the caches would go on answering with them, and begin anew
    deleteUnread(from, until);
  }

  /** The same where none of them is asked for again. */
  void deleteUnread(byte[] from, byte[] until) {
    flush();
    try {
      pressure.writing(1, from.length + until.length);
      db.deleteRange(handle, writeOptions, from, until);
    } catch (RocksDBException e) {
      throw failed("delete", e);
    }
  }

  /**
   * The same where nobody reads them any more, not even in the snapshot that is under way: whole
   * files go at once.
   */
  void dropRange(byte[] from, byte[] until) {
    deleteRange(from, until);
    try {
      db.deleteFilesInRanges(handle, List.of(from, until), false);
    } catch (RocksDBException e) {
      throw failed("delete", e);
    }
  }

  /**
   * A row as it is in RocksDB, past all that is in memory here. It is read once, so it pushes
   * nothing out of the block cache. Any thread.
   */
  byte @Nullable [] stored(byte[] key) {
    try (ReadOptions once = new ReadOptions().setFillCache(false)) {
      return db.get(handle, once, key);
    } catch (RocksDBException e) {
      throw failed("read", e);
    }
  }

  /** Gives RocksDB what waits for it. */
  void flush() {
    appends.drain(this::merge);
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
      pending.clear();
    } catch (RocksDBException e) {
      throw failed("write", e);
    }
  }

  /** Gives the cache's memory back; what waits is lost, as all is that no snapshot holds. */
  void close() {
    known.close();
    recent.close();
    if (spans != null) {
      spans.giveUp(Long.MAX_VALUE);
    }
  }

  private void write(WriteBuffer.Kind kind, byte[] key, int hash, byte[] value) {
    if (!pending.hasRoom(key.length, value.length)) {
      writeBatch();
    }
    if (WriteBuffer.fits(key.length, value.length)) {
      pending.add(kind, key, hash, value);
      return;
    }
    try {
      pressure.writing(1, key.length + value.length);
      switch (kind) {
        case VALUE -> db.put(handle, writeOptions, key, value);
        case MERGE -> db.merge(handle, writeOptions, key, value);
        case DELETION -> db.delete(handle, writeOptions, key);
        case NONE -> throw new IllegalArgumentException("no write");
      }
    } catch (RocksDBException e) {
      throw failed("write", e);
    }
  }

  boolean hasPrefix(byte[] prefix) {
    flush();
    try (Slice bound = new Slice(successor(prefix));
        ReadOptions options = new ReadOptions().setIterateUpperBound(bound);
        RocksIterator rows = db.newIterator(handle, options)) {
      rows.seek(prefix);
      rows.status();
      return rows.isValid();
    } catch (RocksDBException e) {
      throw failed("scan", e);
    }
  }

  /** Visits a row, and says whether the next one is wanted. */
  interface RowSearch {
    boolean visit(byte[] key, byte[] value);
  }

  /** Visits rows with a prefix, from one on, for as long as they are wanted. */
  void search(byte[] from, byte[] prefix, RowSearch search) {
    flush();
    try (Slice bound = new Slice(successor(prefix));
        ReadOptions options = new ReadOptions().setIterateUpperBound(bound);
        RocksIterator rows = db.newIterator(handle, options)) {
      rows.seek(from);
      while (rows.isValid() && search.visit(rows.key(), rows.value())) {
        rows.next();
      }
      rows.status();
    } catch (RocksDBException e) {
      throw failed("scan", e);
    }
  }

  /** Visits the rows that begin with a prefix, as they are now, in the order of their keys. */
  void forEachRow(byte[] prefix, RowVisitor visitor) {
    forEachRow(prefix, successor(prefix), visitor);
  }

  void deletePrefix(byte[] prefix) {
    forEachRow(prefix, (key, value) -> delete(key));
  }

  /** Visits the distinct keys of the task's key groups. */
  void forEachKey(CurrentKey currentKey, KeyVisitor visitor) {
    KeyGroupRange range = currentKey.range();
    byte[][] previous = {new byte[0]};
    try {
      forEachRow(
          groupPrefix(range.first()),
          groupPrefix(range.last() + 1),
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

  /** The first rows, at most so many, from one on and before another. */
  SortedMap<byte[], byte[]> firstRows(byte[] from, byte[] until, int most) {
    SortedMap<byte[], byte[]> first = new TreeMap<>(Arrays::compareUnsigned);
    flush();
    try (Slice bound = new Slice(until);
        ReadOptions options = new ReadOptions().setIterateUpperBound(bound);
        RocksIterator rows = db.newIterator(handle, options)) {
      for (rows.seek(from); rows.isValid() && first.size() < most; rows.next()) {
        first.put(rows.key(), rows.value());
      }
      rows.status();
      return first;
    } catch (RocksDBException e) {
      throw failed("scan", e);
    }
  }

  /** The key of the last row from one on and before another; null: there is none. */
  byte @Nullable [] lastRow(byte[] from, byte[] until) {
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

  /** Visits the rows from one on and before another, as they are now, in order. */
  void forEachRow(byte[] from, byte[] until, RowVisitor visitor) {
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

  /** Key groups end at 0x7fff, so the bound after the last one, 0x8000, still has two bytes. */
  static byte[] groupPrefix(int keyGroup) {
    return new byte[] {(byte) (keyGroup >>> 8), (byte) keyGroup};
  }

  /** The least row that is greater than all rows with the prefix; there is one, see above. */
  private static byte[] successor(byte[] prefix) {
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
