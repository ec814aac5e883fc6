package io.cairn.storage.state;

import static io.cairn.storage.state.TableCache.ABSENT;
import static io.cairn.storage.state.TableCache.APPENDED;
import static io.cairn.storage.state.TableCache.DIRTY;
import static io.cairn.storage.state.TableCache.UNKNOWN;
import static io.cairn.storage.state.TableCache.UNSTORED;
import static io.cairn.storage.state.TableCache.VALUE;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.rows.EncodedKey;
import io.cairn.storage.state.rows.EntryMap;
import io.cairn.storage.state.rows.PackedRows;
import io.cairn.storage.state.rows.WriteBuffer;
import java.util.Arrays;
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
 *   <li>{@link TableCache} holds recently used rows, and delays writing their changes.
 *   <li>{@link PrefixCache} holds all rows of recently used small prefixes.
 *   <li>{@link TableFamily} knows most keys and prefixes that RocksDB does not have.
 * </ul>
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
final class RowTable implements Rows {
  private static final byte[] NOTHING = {};

  private final String name;
  private final TableStore store;
  private final TableFamily family;
  private final TableCache cache;
  private final PrefixCache prefixes;
  private final EncodedKey row = new EncodedKey();
  private final ByteRange found = new ByteRange();
  private boolean closed;
  private boolean cachesReads = true;

  RowTable(String name, TableStore store, TableFamily family, AtomicLong cacheBudget) {
    this.name = name;
    this.store = store;
    this.family = family;
    this.cache = new TableCache(family, cacheBudget);
    this.prefixes = new PrefixCache(cache, family, this::foundNothing);
  }

  @Override
  public @Nullable ByteRange get(RowKey key) {
    check(key.keyGroup());
    int at = cache.find(row.set(key));
    if (at != EntryMap.NONE) {
      EntryMap entries = cache.entries();
      int flags = entries.flags(at);
      if ((flags & VALUE) != 0) {
        return found.set(entries.data(), entries.valueOffset(at), entries.valueLength(at));
      }
      if ((flags & ABSENT) != 0) {
        return null;
      }
      cache.flush(at);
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
    byte[] value = stored == null ? NOTHING : stored;
    if (cachesReads && TableCache.fits(row, value.length)) {
      int at = cache.reserve(row, value.length);
      cache.entries().setValue(at, 0, value, 0, value.length);
      cache.entries().setMark(at, value.length);
      cache.setFlags(at, stored == null ? ABSENT | UNSTORED : VALUE);
      if (stored != null) {
        cache.missed();
      }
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
    setValue(TableCache.fits(row, length), bytes, offset, length);
  }

  @Override
  public void putUncached(RowKey key, byte[] bytes, int offset, int length) {
    beginWrite(key, bytes, offset, length);
    setValue(false, bytes, offset, length);
  }

  private void setValue(boolean cached, byte[] bytes, int offset, int length) {
    if (cached) {
      int at = cache.reserve(row, length);
      EntryMap entries = cache.entries();
      if (entries.flags(at) == VALUE && hasValue(at, bytes, offset, length)) {
        return;
      }
      entries.setValue(at, 0, bytes, offset, length);
      entries.setMark(at, 0);
      cache.setFlags(at, VALUE | DIRTY | (knownFlags(at) & UNSTORED));
    } else {
      cache.discard(row);
      writeThrough(WriteBuffer.Kind.VALUE, bytes, offset, length);
    }
    prefixes.written(WriteBuffer.Kind.VALUE, row, bytes, offset, length);
  }

  private boolean hasValue(int at, byte[] bytes, int offset, int length) {
    EntryMap entries = cache.entries();
    int from = entries.valueOffset(at);
    return Arrays.equals(
        entries.data(), from, from + entries.valueLength(at), bytes, offset, offset + length);
  }

  @Override
  public void append(RowKey key, byte[] bytes, int offset, int length) {
    beginWrite(key, bytes, offset, length);
    int at = cache.find(row);
    int cached = at == EntryMap.NONE ? 0 : cache.entries().valueLength(at);
    if (at != EntryMap.NONE && (length > EncodedKey.MAX_ENTRY_BYTES || !fits(cached + length))) {
      cache.flush(at);
      cache.setFlags(at, UNKNOWN);
      cached = 0;
    }
    if (fits(length)) {
      at = cache.reserve(row, cached + length);
      EntryMap entries = cache.entries();
      int flags = knownFlags(at);
      boolean continues = (flags & (VALUE | APPENDED)) != 0;
      if (!continues) {
        entries.setMark(at, 0);
        flags = flags == UNKNOWN ? APPENDED : VALUE | (flags & UNSTORED);
      }
      entries.setValue(at, continues ? entries.valueLength(at) : 0, bytes, offset, length);
      cache.setFlags(at, flags | DIRTY);
    } else {
      writeThrough(WriteBuffer.Kind.MERGE, bytes, offset, length);
    }
    prefixes.written(WriteBuffer.Kind.MERGE, row, bytes, offset, length);
  }

  private boolean fits(int valueLength) {
    return TableCache.fits(row, valueLength);
  }

  @Override
  public void delete(RowKey key) {
    beginWrite(key, NOTHING, 0, 0);
    if (cache.find(row) == EntryMap.NONE && !family.mayHave(row)) {
      return;
    }
    if (fits(0)) {
      int at = cache.reserve(row, 0);
      boolean unstored = (cache.entries().flags(at) & UNSTORED) != 0;
      cache.entries().setValueLength(at, 0);
      cache.setFlags(at, ABSENT | (unstored ? UNSTORED : DIRTY));
    } else {
      family.delete(row.bytes(), 0, row.length());
    }
    prefixes.written(WriteBuffer.Kind.DELETION, row, NOTHING, 0, 0);
  }

  private void beginWrite(RowKey key, byte[] bytes, int offset, int length) {
    check(key.keyGroup());
    Objects.checkFromIndexSize(offset, length, bytes.length);
    cache.limitChanges();
    row.set(key);
  }

  /**
   * Returns the flags of the current row's cache entry. If the entry says nothing and the Bloom
   * filter rules the row out, returns the flags of an absent row.
   */
  private int knownFlags(int at) {
    int flags = cache.entries().flags(at);
    return flags == UNKNOWN && !family.mayHave(row) ? ABSENT | UNSTORED : flags;
  }

  /** Writes the current row directly to the column family. */
  private void writeThrough(WriteBuffer.Kind kind, byte[] bytes, int offset, int length) {
    family.write(kind, row, bytes, offset, length);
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
      return (cache.entries().flags(at) & ABSENT) == 0;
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
