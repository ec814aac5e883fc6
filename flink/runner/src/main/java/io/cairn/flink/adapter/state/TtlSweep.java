package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import java.io.IOException;
import java.util.function.Supplier;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.apache.flink.runtime.state.ttl.TtlUtils;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the expired rows (stored key-value entries) of one state with a TTL. Flink's RocksDB
 * backend does this in a compaction filter, which only its own fork of RocksDB has. Flink's
 * wrappers of the state hide expired values, so this class only frees their space.
 *
 * <p>A <i>pass</i> reads all rows of the state, in steps. A step is taken after a fixed number of
 * writes to the state, so the sweep keeps up at any rate of writes. The next pass begins when the
 * oldest remaining value has expired, but no sooner than half the TTL after the last pass began. A
 * row is thus read about three times.
 *
 * <p>A pass sees only rows, so the state's objects are evicted once in each TTL. Live values are
 * evicted too, because a map or a list may hold both kinds. Each of them was set within the last
 * TTL, so it is written no more often than it would be without a cache.
 */
final class TtlSweep {
  private static final int STEP_ROWS = 1_536;

  /** The number of writes that trigger a step. The sweep thus reads three rows for each write. */
  private static final int WRITES_PER_STEP = STEP_ROWS / 3;

  /** Writing an entry takes up to four microseconds, so an eviction takes up to about 16 ms. */
  private static final int STEP_POSITIONS = 4_096;

  /** A step of an eviction also ends when it has freed this much heap, about 1 MiB in rows. */
  private static final int STEP_BYTES = 4 << 20;

  private final Supplier<RowCursor> allRows;
  private final Rows rows;
  private final StateFormat.Layout layout;
  private final @Nullable TypeSerializer<?> listElements;
  private final long ttlMillis;
  private final TtlTimeProvider clock;
  private int writes;
  private long evictionBegunMillis;

  /** The number of the cache's positions that the current eviction has yet to visit. */
  private int remaining;

  /** Where the current pass continues, or null between two passes. */
  private @Nullable RowKey position;

  private final int lastGroup;
  private long begunMillis = Long.MIN_VALUE;

  /**
   * A lower limit for the timestamps of all values that survived the last pass or were written
   * since.
   */
  private long oldestMillis = Long.MIN_VALUE;

  /**
   * Creates a sweep whose first pass is due.
   *
   * @param serializer the serializer of the whole state, whose values begin with their timestamps
   */
  TtlSweep(
      StateCatalog catalog,
      String state,
      StateFormat.Layout layout,
      TypeSerializer<?> serializer,
      long ttlMillis,
      TtlTimeProvider clock) {
    this.rows = catalog.rows(state);
    this.allRows = () -> catalog.cursor(state, catalog.range(), STEP_ROWS);
    this.lastGroup = catalog.storedGroup(catalog.range().getEndKeyGroup());
    this.layout = layout;
    this.listElements =
        layout == StateFormat.Layout.LIST
            ? ((ListSerializer<?>) serializer).getElementSerializer()
            : null;
    this.ttlMillis = ttlMillis;
    this.clock = clock;
    this.evictionBegunMillis = clock.currentTimestamp();
  }

  /** Counts a write to the state, and takes a step after {@link #WRITES_PER_STEP} writes. */
  void written() throws IOException {
    if (++writes >= WRITES_PER_STEP) {
      step();
    }
  }

  /** Continues the eviction, or begins one that is due. The operator must not be in a call. */
  void evict(CachedState<?, ?, ?, ?> state) throws IOException {
    long now = clock.currentTimestamp();
    if (remaining == 0 && TtlUtils.expired(evictionBegunMillis, ttlMillis, now)) {
      evictionBegunMillis = now;
      remaining = state.cache.positions();
    }
    int end = Math.max(0, remaining - STEP_POSITIONS);
    for (long freedBytes = 0; remaining > end && freedBytes < STEP_BYTES; ) {
      freedBytes += state.cache.evict(--remaining, state);
    }
  }

  /** Continues the current pass, or begins one if it is due. */
  void step() throws IOException {
    writes = 0;
    long now = clock.currentTimestamp();
    RowCursor cursor;
    if (position != null) {
      // Each step needs a new cursor, because an old one has copies of rows that may have changed.
      cursor = rows.cursor(position, lastGroup, STEP_ROWS);
    } else if (TtlUtils.expired(oldestMillis, ttlMillis, now)
        && TtlUtils.expired(begunMillis, ttlMillis / 2, now)) {
      begunMillis = now;
      oldestMillis = now;
      cursor = allRows.get();
    } else {
      return;
    }
    position = null;
    for (int count = 1; cursor.next(); count++) {
      if (count == STEP_ROWS) {
        position = cursor.key().copy();
        return;
      }
      sweep(cursor.key(), cursor.value(), now);
    }
  }

  private void sweep(RowKey row, ByteRange value, long now) throws IOException {
    var in = new DataInputDeserializer(value.array(), value.offset(), value.length());
    if (listElements != null) {
      sweepList(row, value, listElements, now);
    } else if ((layout == StateFormat.Layout.MAP && in.readBoolean())
        || isExpired(in.readLong(), now)) {
      // A map's value is null only where Flink has removed it while it wrote a savepoint.
      rows.delete(row);
    }
  }

  /** Removes the elements before the first one that has not expired. */
  private void sweepList(RowKey row, ByteRange list, TypeSerializer<?> elements, long now)
      throws IOException {
    int end = list.offset() + list.length();
    int kept = list.offset();
    var in = new DataInputDeserializer(list.array(), kept, list.length());
    while (in.skipBytes(1) == 1 && isExpired(in.readLong(), now)) {
      in.setBuffer(list.array(), kept + 1, end - kept - 1);
      var unused = elements.deserialize(in);
      kept = in.getPosition();
    }
    if (kept == end) {
      rows.delete(row);
    } else if (kept > list.offset()) {
      rows.put(row, list.array(), kept, end - kept);
    }
  }

  private boolean isExpired(long timestamp, long now) {
    if (TtlUtils.expired(timestamp, ttlMillis, now)) {
      return true;
    }
    oldestMillis = Math.min(oldestMillis, timestamp);
    return false;
  }
}
