package io.cairn.storage.state.keyed;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.rows.EncodedKey;
import io.cairn.storage.state.rows.KeyFilter;
import io.cairn.storage.state.rows.PackedRows;
import io.cairn.storage.state.rows.RowCache;
import io.cairn.storage.state.rows.RowHash;
import io.cairn.storage.state.rows.WriteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link RowTable} that is in RocksDB. A table is one named keyed state, and a row is
 * one of its key-value pairs. The column family is created with the first write, so a table that
 * stays empty costs nothing.
 *
 * <p>Many lookups are for rows that do not exist. RocksDB needs over a microsecond to find that
 * out, and several microseconds for a prefix. This class therefore keeps a Bloom filter ({@link
 * KeyFilter}) of the stored keys once the table has had a lookup. The prefixes of the keys are
 * added once the table has had a scan of a prefix.
 *
 * <p>The filter lacks the rows that were stored before the filter was started, for example before a
 * restore. Each read that finds nothing earns credit for scanning a few of those rows into the
 * filter, one key group after the other. The filter only answers for the key groups that have been
 * scanned. The filter is rebuilt when most of its keys have been deleted.
 */
final class TableFamily implements RowCache.Store {

  /** The number of rows that are scanned into the filter for each read that has found nothing. */
  private static final int ROWS_PER_MISS = 8;

  /** The number of rows in one step of that scan. A step takes a few hundred microseconds. */
  private static final int ROWS_PER_STEP = 512;

  /** The cost of beginning a step, as a number of rows. */
  private static final int ROWS_PER_SEEK = 16;

  /** The minimum number of deletions before the filter is rebuilt. */
  private static final int MIN_DELETIONS = 16 << 10;

  private static final byte[] NOTHING = {};

  private final Supplier<StateFamily> creator;
  private final KeyGroupRange range;
  private final KeyFilter filter;
  private final EncodedKey scannedPrefix = new EncodedKey();
  private @Nullable StateFamily family;
  private boolean filtersKeys;
  private boolean filtersPrefixes;

  /** The first key group for which the filter lacks rows. */
  private int scannedGroup;

  /** The key at which the scan continues. */
  private byte[] scannedKey = NOTHING;

  private int credit;
  private long deletions;

  /**
   * Creates an instance.
   *
   * @param creator opens the column family, and creates it if necessary
   * @param exists whether the column family exists already
   */
  TableFamily(
      Supplier<StateFamily> creator, boolean exists, KeyGroupRange range, AtomicLong budget) {
    this.creator = creator;
    this.range = range;
    this.filter = new KeyFilter(budget);
    this.family = exists ? creator.get() : null;
    this.scannedGroup = range.first();
  }

  /** Returns false if a row, or a prefix, is definitely not stored. */
  @Override
  public boolean mayHave(EncodedKey key) {
    return key.keyGroup() >= scannedGroup || filter.mayContain(key.hash());
  }

  /** Records that a prefix has a row. Returns true if it definitely had none before. */
  boolean addPrefix(EncodedKey prefix) {
    return filter.addIfNew(prefix.hash()) && prefix.keyGroup() < scannedGroup;
  }

  /** Starts the filter for the keys of rows, unless it has been started. */
  void filterKeys() {
    if (!filtersKeys) {
      filtersKeys = true;
      restartFilter();
    }
  }

  /** Starts the filter for keys and prefixes. The table must have flushed its cache. */
  void filterPrefixes() {
    filtersKeys = true;
    filtersPrefixes = true;
    restartFilter();
  }

  boolean filtersPrefixes() {
    return filtersPrefixes;
  }

  /** Returns whether most keys in the filter have been deleted. */
  boolean isFilterStale() {
    return deletions >= MIN_DELETIONS && deletions > filter.count() / 2 && isScanOver();
  }

  /** Empties the filter. If it holds prefixes, the table must have flushed its cache. */
  void restartFilter() {
    filter.clear();
    deletions = 0;
    credit = 0;
    scanFrom(family == null ? range.last() + 1 : range.first());
  }

  /** Records that a read has found nothing, and continues scanning stored keys into the filter. */
  void missed() {
    if (isScanOver()) {
      return;
    }
    credit += ROWS_PER_MISS;
    while (credit > 0 && !isScanOver()) {
      PackedRows rows = new PackedRows();
      byte[] until = CurrentKey.groupPrefix(scannedGroup + 1);
      boolean ended = scan(scannedKey, until, ROWS_PER_STEP, PackedRows.Scan.KEYS, rows);
      byte[] data = rows.data();
      for (int at = 0; at < rows.length(); at = PackedRows.next(data, at)) {
        int key = PackedRows.keyOffset(at);
        filter.add(RowHash.of(data, key, PackedRows.keyLength(data, at)));
        if (filtersPrefixes) {
          filter.add(scannedPrefix.setPrefixOf(data, key).hash());
        }
      }
      credit -= ROWS_PER_SEEK + rows.count();
      if (ended) {
        scanFrom(scannedGroup + 1);
      } else {
        scannedKey = rows.afterLast(new EncodedKey()).toByteArray();
      }
    }
  }

  private boolean isScanOver() {
    return scannedGroup > range.last() || filter.isOverfull();
  }

  private void scanFrom(int keyGroup) {
    scannedGroup = keyGroup;
    scannedKey = CurrentKey.groupPrefix(keyGroup);
  }

  /** Returns the stored value of a row, or null if there is none. */
  byte @Nullable [] read(EncodedKey key) {
    return family == null ? null : family.getUncached(key.bytes(), key.length());
  }

  /**
   * Adds the first stored rows of a range to {@code rows}, and returns whether they are all rows of
   * the range.
   */
  boolean scan(byte[] from, byte[] until, int most, PackedRows.Scan kind, PackedRows rows) {
    return family == null
        || family.scan(
            from, until, kind != PackedRows.Scan.KEYS, at -> rows.addFrom(at, most, kind));
  }

  @Override
  public void write(
      WriteBuffer.Kind kind, byte[] data, int key, int keyLength, int value, int valueLength) {
    if (kind == WriteBuffer.Kind.DELETION) {
      if (family == null) {
        return;
      }
      deletions++;
    } else if (filtersKeys) {
      filter.add(RowHash.of(data, key, keyLength));
    }
    if (family == null) {
      family = creator.get();
    }
    family.writeUncached(kind, data, key, keyLength, value, valueLength);
  }

  /** Returns the filter's memory to the budget. */
  void close() {
    filter.clear();
    scannedGroup = range.first();
  }
}
