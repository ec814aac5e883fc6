package io.cairn.storage.state.keyed;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.rows.EncodedKey;
import io.cairn.storage.state.rows.EntryMap;
import io.cairn.storage.state.rows.PackedRows;
import io.cairn.storage.state.rows.RowCache;
import io.cairn.storage.state.rows.WriteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Implements one table of a {@link TableStore}. A table is one named keyed state, and a row is one
 * of its key-value pairs. A call into RocksDB costs more than all other work for a record, so three
 * classes keep most reads and writes away from RocksDB:
 *
 * <ul>
 *   <li>{@link RowCache} holds recently used rows, and delays writing their changes.
 *   <li>{@link PrefixCache} holds all rows of recently used small prefixes.
 *   <li>{@link TableFamily} knows most keys and prefixes that RocksDB does not have.
 * </ul>
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
final class RowTable implements Rows {
  private static final byte[] NOTHING = {};

  /** Writing this many rows at a checkpoint barrier takes about 20 ms. */
  private static final int MAX_DIRTY_ROWS = 16 << 10;

  private final String name;
  private final TableStore store;
  private final TableFamily family;
  private final RowCache cache;
  private final PrefixCache prefixes;
  private final EncodedKey row = new EncodedKey();
  private final ByteRange found = new ByteRange();
  private boolean closed;
  private boolean cachesReads = true;

  RowTable(String name, TableStore store, TableFamily family, AtomicLong cacheBudget) {
    this.name = name;
    this.store = store;
    this.family = family;
    this.cache = new RowCache(family, cacheBudget, MAX_DIRTY_ROWS);
    this.prefixes = new PrefixCache(cache, family, this::foundNothing);
  }

  @Override
  public @Nullable ByteRange get(RowKey key) {
    check(key.keyGroup());
    int at = cache.findWhole(row.set(key));
    if (at != EntryMap.NONE) {
      return cache.value(at, found);
    }
    family.filterKeys();
    if (!family.mayHave(row)) {
      return null;
    }
    return prefixes.covers(row) ? prefixes.get(row, found) : read();
  }

  /** Reads the current row from RocksDB, and caches it. */
  private @Nullable ByteRange read() {
    byte[] stored = family.read(row);
    if (cachesReads) {
      cache.remember(row, stored);
    }
    if (stored == null) {
      foundNothing();
      return null;
    }
    return found.set(stored, 0, stored.length);
  }

  private void foundNothing() {
    if (family.isFilterStale()) {
      cache.flush();
      family.restartFilter();
    }
    family.missed();
  }

  @Override
  public void put(RowKey key, byte[] bytes, int offset, int length) {
    beginWrite(key, bytes, offset, length);
    cache.put(row, bytes, offset, length);
    prefixes.written(WriteBuffer.Kind.VALUE, row, bytes, offset, length);
  }

  @Override
  public void putUncached(RowKey key, byte[] bytes, int offset, int length) {
    beginWrite(key, bytes, offset, length);
    cache.putUncached(row, bytes, offset, length);
    prefixes.written(WriteBuffer.Kind.VALUE, row, bytes, offset, length);
  }

  @Override
  public void append(RowKey key, byte[] bytes, int offset, int length) {
    beginWrite(key, bytes, offset, length);
    cache.append(row, bytes, offset, length);
    prefixes.written(WriteBuffer.Kind.MERGE, row, bytes, offset, length);
  }

  @Override
  public void delete(RowKey key) {
    beginWrite(key, NOTHING, 0, 0);
    if (cache.find(row) == EntryMap.NONE && !family.mayHave(row)) {
      return;
    }
    cache.delete(row);
    prefixes.written(WriteBuffer.Kind.DELETION, row, NOTHING, 0, 0);
  }

  private void beginWrite(RowKey key, byte[] bytes, int offset, int length) {
    check(key.keyGroup());
    Objects.checkFromIndexSize(offset, length, bytes.length);

    row.set(key);
  }

  @Override
  public RowCursor prefixCursor(RowKey from, int batchRows) {
    check(from.keyGroup());
    return new Cursor(from, null, batchRows);
  }

  @Override
  public RowCursor cursor(RowKey from, int lastKeyGroup, int batchRows) {
    check(from.keyGroup(), lastKeyGroup);
    return new Cursor(from, CurrentKey.groupPrefix(lastKeyGroup + 1), batchRows);
  }

  @Override
  public void skipReadCache() {
    cachesReads = false;
    prefixes.keepNoMore();
  }

  @Override
  public void skipPrefixCache() {
    prefixes.keepNoMore();
  }

  @Override
  public boolean mayHave(RowKey key) {
    check(key.keyGroup());
    int at = cache.find(row.set(key));
    if (at != EntryMap.NONE) {
      return (cache.entries().flags(at) & RowCache.ABSENT) == 0;
    }
    family.filterKeys();
    return family.mayHave(row);
  }

  @Override
  public boolean mayHavePrefix(RowKey key) {
    check(key.keyGroup());
    return prefixes.mayHave(row.set(key));
  }

  @Override
  public List<TableMetadata> metadata() {
    checkOpen();
    return store.metadata(name);
  }

  @Override
  public void setMetadata(TableMetadata metadata) {
    check(metadata.firstKeyGroup(), metadata.lastKeyGroup());
    if (metadata.bytes().length > MAX_METADATA_BYTES) {
      throw new IllegalArgumentException(
          "the metadata of table %s has %d bytes, at most %d are allowed"
              .formatted(name, metadata.bytes().length, MAX_METADATA_BYTES));
    }
    store.setMetadata(name, metadata);
  }

  /** Passes all changes to the column family. */
  void flush() {
    cache.flush();
  }

  /** Frees the caches without flushing them, and rejects all later calls. */
  void close() {
    closed = true;
    cache.close();
    family.close();
  }

  private void check(int firstKeyGroup, int lastKeyGroup) {
    check(firstKeyGroup);
    check(lastKeyGroup);
    if (lastKeyGroup < firstKeyGroup) {
      throw new IllegalArgumentException(
          "there are no key groups from " + firstKeyGroup + " to " + lastKeyGroup);
    }
  }

  private void check(int keyGroup) {
    checkOpen();
    store.checkOwned(keyGroup);
  }

  private void checkOpen() {
    if (closed) {
      throw new IllegalStateException("table " + name + " is dropped, or its store is closed");
    }
  }

  private final class Cursor implements RowCursor {
    private final EncodedKey from = new EncodedKey();

    /** The exclusive end of the range, or null for the end of the prefix. */
    private final byte @Nullable [] until;

    private final int batchRows;
    private PackedRows batch = new PackedRows();
    private final RowKey key = new RowKey();
    private final ByteRange value = new ByteRange();
    private int current = -1;
    private int following;
    private boolean isLastBatch;

    Cursor(RowKey from, byte @Nullable [] until, int batchRows) {
      if (batchRows < 1) {
        throw new IllegalArgumentException("a cursor cannot read batches of " + batchRows);
      }
      this.from.set(from);
      this.until = until;
      this.batchRows = batchRows;
    }

    @Override
    public boolean next() {
      if (following == batch.length() && !isLastBatch) {
        readBatch();
      }
      if (following == batch.length()) {
        current = -1;
        return false;
      }
      current = following;
      following = PackedRows.next(batch.data(), current);
      return true;
    }

    private void readBatch() {
      checkOpen();
      if (batch.count() > 0) {
        batch.afterLast(from);
      }
      batch = new PackedRows();
      following = 0;
      if (until == null) {
        isLastBatch = prefixes.scan(from, batchRows, batch);
      } else {
        cache.flush();
        isLastBatch =
            family.scan(from.toByteArray(), until, batchRows, PackedRows.Scan.LIMITED, batch);
      }
    }

    @Override
    public RowKey key() {
      byte[] data = currentBatch();
      return EncodedKey.decode(
          data, PackedRows.keyOffset(current), PackedRows.keyLength(data, current), key);
    }

    @Override
    public ByteRange value() {
      byte[] data = currentBatch();
      return value.set(
          data, PackedRows.valueOffset(data, current), PackedRows.valueLength(data, current));
    }

    private byte[] currentBatch() {
      if (current < 0) {
        throw new IllegalStateException("the cursor is not at a row");
      }
      return batch.data();
    }
  }
}
