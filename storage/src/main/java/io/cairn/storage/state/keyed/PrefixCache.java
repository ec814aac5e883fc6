package io.cairn.storage.state.keyed;

import io.cairn.api.bare.ByteRange;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.EncodedKey;
import io.cairn.storage.state.rows.EntryMap;
import io.cairn.storage.state.rows.PackedRows;
import io.cairn.storage.state.rows.RowCache;
import io.cairn.storage.state.rows.WriteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches the results of key prefix scans for a {@link RowTable}. A table is one named keyed state,
 * and a row is one of its key-value pairs. A join scans the few rows of one prefix for each record,
 * and RocksDB needs five microseconds or more to begin a scan.
 *
 * <p>If a prefix has few rows, all of them are therefore kept as one entry of the {@link RowCache}.
 * The entry's value is a sequence of {@link PackedRows}, and its field <i>mark</i> holds the number
 * of rows. The entry is created when the prefix is scanned or gets its first row, and each write
 * updates it. The entry is never dirty, because the changed rows have entries of their own. None of
 * this is done before the table's first scan of a prefix.
 */
final class PrefixCache {
  private static final int MAX_ROWS = 128;
  private static final int MAX_BYTES = 16 << 10;

  /** A scan asks for at least this many rows, so that even a test for emptiness fills the cache. */
  private static final int MIN_SCANNED_ROWS = 8;

  /**
   * The size of {@link #changed}, which has four bits for each unflushed row that the cache may
   * hold.
   */
  private static final int CHANGED_WORDS = 1 << 10;

  private final RowCache cache;
  private final TableFamily family;
  private final Runnable foundNothing;
  private final EncodedKey prefix = new EncodedKey();

  /** One bit for the hash of each prefix that may have changes which are not flushed. */
  private long[] changed = {};

  /** The number of the cache's flushes at the time when {@link #changed} was cleared. */
  private long changedSince;

  private boolean keepsRows = true;

  /**
   * Creates an instance.
   *
   * @param foundNothing is called after a scan of RocksDB that found no rows
   */
  PrefixCache(RowCache cache, TableFamily family, Runnable foundNothing) {
    this.cache = cache;
    this.family = family;
    this.foundNothing = foundNothing;
  }

  /** Caches no further prefix. One that is cached is dropped when it gets another row. */
  void keepNoMore() {
    keepsRows = false;
  }

  /** Returns whether the prefix of a row is cached, so that {@link #get} may follow. */
  boolean covers(EncodedKey row) {
    return family.filtersPrefixes()
        && cache.find(prefix.setPrefixOf(row.bytes(), 0)) != EntryMap.NONE;
  }

  /** Points a view to the value of a row and returns it, or returns null if there is no row. */
  @Nullable ByteRange get(EncodedKey row, ByteRange view) {
    int entry = cache.find(prefix);
    byte[] data = cache.entries().data();
    int at = search(entry, row);
    return at < 0
        ? null
        : view.set(data, PackedRows.valueOffset(data, at), PackedRows.valueLength(data, at));
  }

  /**
   * Fills an empty batch with the first rows of a prefix, beginning at a key. Returns whether the
   * prefix has no further rows.
   */
  boolean scan(EncodedKey from, int most, PackedRows batch) {
    startFilter();
    int entry = cache.find(prefix.setPrefixOf(from.bytes(), 0));
    if (entry != EntryMap.NONE) {
      int at = search(entry, from);
      return batch.copyFrom(cache.entries().data(), at < 0 ? ~at : at, end(entry), most);
    }
    if (!family.mayHave(prefix)) {
      return true;
    }
    if (changedSince == cache.flushes() && (changed[changedWord()] & 1L << prefix.hash()) != 0) {
      cache.flush();
    }
    byte[] until = StateFamily.successor(Arrays.copyOf(from.bytes(), from.prefixEnd()));
    int asked = Math.max(most, MIN_SCANNED_ROWS);
    boolean ended = family.scan(from.toByteArray(), until, asked, PackedRows.Scan.ROWS, batch);
    if (ended && from.length() == from.prefixEnd()) {
      remember(batch);
    }
    return batch.copyFrom(batch.data(), 0, batch.length(), most) && ended;
  }

  /** Returns false if the prefix of a key definitely has no rows. */
  boolean mayHave(EncodedKey key) {
    startFilter();
    return family.mayHave(prefix.setPrefixOf(key.bytes(), 0));
  }

  private void startFilter() {
    if (!family.filtersPrefixes()) {
      cache.flush();
      family.filterPrefixes();
      changed = new long[CHANGED_WORDS];
    }
  }

  private void remember(PackedRows rows) {
    if (fits(rows.count(), rows.length())) {
      int entry = cache.reserve(prefix, rows.length());
      cache.entries().setValue(entry, 0, rows.data(), 0, rows.length());
      cache.entries().setMark(entry, rows.count());
      cache.setFlags(entry, RowCache.VALUE);
      if (rows.count() > 0) {
        cache.missed();
      }
    }
    if (rows.count() == 0) {
      foundNothing.run();
    }
  }

  /** Records a write. The table calls this after it has updated the row's own entry. */
  void written(WriteBuffer.Kind kind, EncodedKey row, byte[] bytes, int offset, int length) {
    if (!family.filtersPrefixes()) {
      return;
    }
    prefix.setPrefixOf(row.bytes(), 0);
    if (changedSince != cache.flushes()) {
      changedSince = cache.flushes();
      Arrays.fill(changed, 0);
    }
    changed[changedWord()] |= 1L << prefix.hash();
    boolean isNew = kind != WriteBuffer.Kind.DELETION && family.addPrefix(prefix);
    int entry = cache.find(prefix);
    long rowBytes = (long) PackedRows.HEADER_BYTES + row.length() + length;
    if (entry == EntryMap.NONE && isNew && fits(1, rowBytes)) {
      entry = cache.reserve(prefix, (int) rowBytes);
      cache.entries().setValueLength(entry, 0);
      cache.entries().setMark(entry, 0);
      cache.setFlags(entry, RowCache.VALUE);
    }
    if (entry == EntryMap.NONE) {
      return;
    }
    if (kind == WriteBuffer.Kind.DELETION) {
      remove(entry, row);
    } else {
      insert(entry, row, kind == WriteBuffer.Kind.MERGE, bytes, offset, length);
    }
  }

  private void remove(int entry, EncodedKey row) {
    int at = search(entry, row);
    if (at >= 0) {
      EntryMap entries = cache.entries();
      int next = PackedRows.next(entries.data(), at);
      System.arraycopy(entries.data(), next, entries.data(), at, end(entry) - next);
      entries.setValueLength(entry, entries.valueLength(entry) - (next - at));
      entries.setMark(entry, entries.mark(entry) - 1);
    }
  }

  private void insert(
      int before, EncodedKey row, boolean appends, byte[] bytes, int offset, int length) {
    EntryMap entries = cache.entries();
    int found = search(before, row);
    int place = (found < 0 ? ~found : found) - entries.valueOffset(before);
    int removed = found < 0 ? 0 : PackedRows.next(entries.data(), found) - found;
    int kept = found >= 0 && appends ? PackedRows.valueLength(entries.data(), found) : 0;
    int rows = entries.mark(before) + (found < 0 ? 1 : 0);
    int rest = entries.valueLength(before) - place - removed;
    long added = (long) PackedRows.HEADER_BYTES + row.length() + kept + length;
    if (!fits(rows, place + added + rest)) {
      cache.setFlags(before, RowCache.UNKNOWN);
      return;
    }
    int size = place + (int) added + rest;
    int entry = cache.reserve(prefix, size); // A young entry keeps its content when it moves.
    entries = cache.entries();
    byte[] data = entries.data();
    int at = entries.valueOffset(entry) + place;
    System.arraycopy(data, at + removed, data, at + (int) added, rest);
    PackedRows.setLengths(data, at, row.length(), kept + length);
    System.arraycopy(row.bytes(), 0, data, PackedRows.keyOffset(at), row.length());
    System.arraycopy(bytes, offset, data, PackedRows.valueOffset(data, at) + kept, length);
    entries.setValueLength(entry, size);
    entries.setMark(entry, rows);
  }

  private boolean fits(int rows, long bytes) {
    return keepsRows
        && rows <= MAX_ROWS
        && bytes <= MAX_BYTES
        && RowCache.fits(prefix, (int) bytes);
  }

  private int search(int entry, EncodedKey row) {
    EntryMap entries = cache.entries();
    return PackedRows.search(entries.data(), entries.valueOffset(entry), end(entry), row);
  }

  private int end(int entry) {
    return cache.entries().valueOffset(entry) + cache.entries().valueLength(entry);
  }

  /** Returns the word for the current prefix. The low six bits of its hash select the bit. */
  private int changedWord() {
    return prefix.hash() >>> 6 & (CHANGED_WORDS - 1);
  }
}
