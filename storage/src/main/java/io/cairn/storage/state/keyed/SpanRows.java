package io.cairn.storage.state.keyed;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.Serializer;
import io.cairn.api.SpanState;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.rows.RowHash;
import io.cairn.storage.state.rows.WrittenSpans;
import io.cairn.storage.state.schema.SerializedForm;
import io.cairn.storage.state.value.KeyVisitor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link SpanState}, which holds one map for each combination of a key and a span. A
 * <i>span</i> is a period of time, such as a window. It is identified by a number, and later spans
 * have higher numbers. A span becomes <i>obsolete</i> when {@link #forgetBefore} is called with a
 * later span.
 *
 * <p>Each map entry is one <i>row</i>, which is a key-value pair in RocksDB. The row's key consists
 * of the key group (2 bytes), the span (8 bytes, with the sign bit flipped), the length of the
 * record key (4 bytes), the record key and the map key.
 *
 * <p>Rows are thus sorted by key group and then by span, so the rows of a key group's obsolete
 * spans are contiguous. Before a snapshot, one range deletion per key group removes them. If a span
 * is first written after one snapshot and is obsolete by the next, it takes no space in files.
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
public final class SpanRows<M, V> implements SpanState<M, V> {
  private static final byte[] NOTHING = new byte[0];

  private final StateFamily family;
  private final CurrentKey currentKey;
  private final Serializer<M> keys;
  private final Serializer<V> values;
  private final SerializedForm form = new SerializedForm();
  private final int firstGroup;
  private final WrittenSpans written;

  /**
   * For each key group, the first span that is not obsolete. Earlier spans count as deleted, even
   * if their rows still exist.
   */
  private final long[] forgotten;

  /**
   * For each key group, how far the actual deletion has progressed. The rows of all earlier spans
   * have been deleted from RocksDB.
   */
  private final long[] swept;

  private final long newestSpan;

  /** The ranges of earlier spans that the next sweep deletes, by key group. */
  private final Map<Integer, List<Range>> dropped = new HashMap<>();

  /** The first span that {@link #forgetBefore} applies to. */
  private long firstSpan = Long.MIN_VALUE;

  private record Range(long from, long until) {}

  public SpanRows(
      StateFamily family, CurrentKey currentKey, Serializer<M> keys, Serializer<V> values) {
    this.family = family;
    this.currentKey = currentKey;
    this.keys = keys;
    this.values = values;
    KeyGroupRange range = currentKey.range();
    this.firstGroup = range.first();
    this.forgotten = new long[range.last() - firstGroup + 1];
    Arrays.fill(forgotten, Long.MIN_VALUE);
    this.swept = forgotten.clone();
    this.newestSpan = newestSpan(family, range);
    this.written = family.writtenSpans(newestSpan);
  }

  /** Returns the latest span that has a row. This needs one seek per non-empty key group. */
  private static long newestSpan(StateFamily family, KeyGroupRange range) {
    long newest = Long.MIN_VALUE;
    int end = range.last() + 1;
    while (end > range.first()) {
      byte[] last =
          family.lastRow(CurrentKey.groupPrefix(range.first()), CurrentKey.groupPrefix(end));
      if (last == null) {
        break;
      }
      ByteBuffer row = ByteBuffer.wrap(last);
      end = row.getShort();
      newest = Math.max(newest, row.getLong() ^ Long.MIN_VALUE);
    }
    return newest;
  }

  @Override
  public @Nullable V get(long span, M mapKey) {
    if (isObsolete(span, group())) {
      return null;
    }
    byte[] row = row(span, mapKey);
    byte[] stored = written.mayHave(span, RowHash.of(row)) ? family.get(row) : null;
    return stored == null ? null : SerializedForm.read(stored, 0, values);
  }

  @Override
  public void put(long span, M mapKey, V value) {
    if (!isObsolete(span, group())) {
      byte[] row = row(span, mapKey);
      written.add(span, RowHash.of(row));
      family.put(row, form.of(NOTHING, value, values));
    }
  }

  @Override
  public void remove(long span, M mapKey) {
    byte[] row = row(span, mapKey);
    // Delete only a row that may exist, to avoid a needless tombstone.
    if (written.mayHave(span, RowHash.of(row))) {
      family.delete(row);
    }
  }

  @Override
  public void forEach(long span, BiConsumer<? super M, ? super V> action) {
    if (isObsolete(span, group())) {
      return;
    }
    byte[] prefix = prefix(span);
    family.forEachRow(
        prefix,
        (row, value) ->
            action.accept(
                SerializedForm.read(row, prefix.length, keys),
                SerializedForm.read(value, 0, values)));
  }

  @Override
  public void forgetBefore(long span) {
    int group = group();
    if (span > forgotten[group]) {
      forgotten[group] = span;
      written.giveUp(span - 1);
    }
  }

  private boolean isObsolete(long span, int group) {
    return span < forgotten[group] && span >= firstSpan;
  }

  @Override
  public void beginAt(long span) {
    firstSpan = span;
  }

  @Override
  public long newestSpan() {
    return newestSpan;
  }

  @Override
  public long[] spansBefore(int keyGroup, long span) {
    LongStream.Builder found = LongStream.builder();
    family.scan(
        start(keyGroup, Long.MIN_VALUE),
        start(keyGroup, span),
        false,
        rows -> {
          while (rows.isValid()) {
            long one = ByteBuffer.wrap(rows.key()).getLong(Short.BYTES) ^ Long.MIN_VALUE;
            found.add(one);
            rows.seek(start(keyGroup, one + 1));
          }
        });
    List<Range> gone = dropped.getOrDefault(keyGroup, List.of());
    return found
        .build()
        .filter(one -> gone.stream().noneMatch(range -> range.from <= one && one < range.until))
        .toArray();
  }

  @Override
  public boolean anyMatch(int keyGroup, long span, Predicate<? super V> test) {
    boolean[] found = {false};
    byte[] prefix = start(keyGroup, span);
    family.search(
        prefix,
        prefix,
        (row, value) -> {
          found[0] = test.test(SerializedForm.read(value, 0, values));
          return !found[0];
        });
    return found[0];
  }

  @Override
  public void drop(int keyGroup, long from, long until) {
    List<Range> ranges = dropped.computeIfAbsent(keyGroup, group -> new ArrayList<>());
    for (int index = ranges.size() - 1; index >= 0; index--) {
      Range other = ranges.get(index);
      if (from <= other.until && other.from <= until) {
        ranges.set(index, new Range(Math.min(from, other.from), Math.max(until, other.until)));
        return;
      }
    }
    ranges.add(new Range(from, until));
  }

  /**
   * Visits each key that has data in this state, like {@link StateFamily#forEachKey}. Each key is
   * visited once, even if it has data in several spans.
   */
  public void forEachKey(KeyVisitor visitor) {
    Set<ByteBuffer> seen = new HashSet<>(); // Holds the keys of the current key group only.
    int[] last = {-1};
    try {
      family.forEachRow(
          CurrentKey.groupPrefix(firstGroup),
          CurrentKey.groupPrefix(firstGroup + forgotten.length),
          (row, value) -> {
            ByteBuffer in = ByteBuffer.wrap(row);
            int group = in.getShort();
            long span = in.getLong() ^ Long.MIN_VALUE;
            byte[] key = new byte[in.getInt()];
            in.get(key);
            if (group != last[0]) {
              seen.clear();
              last[0] = group;
            }
            if (!isObsolete(span, group - firstGroup) && seen.add(ByteBuffer.wrap(key))) {
              currentKey.set(key, group);
              visitor.visit(key, group);
            }
          });
    } finally {
      currentKey.clear();
    }
  }

  /** Deletes the rows of obsolete spans. The store calls this before each snapshot. */
  public void sweep() {
    for (int group = 0; group < forgotten.length; group++) {
      long from = Math.max(swept[group], firstSpan);
      if (forgotten[group] > from) {
        // An obsolete span is never read again, so its rows may stay in the caches.
        family.deleteUnread(
            start(firstGroup + group, from), start(firstGroup + group, forgotten[group]));
        swept[group] = forgotten[group];
      }
    }
    dropped.forEach(
        (group, ranges) ->
            ranges.forEach(
                range -> family.deleteUnread(start(group, range.from), start(group, range.until))));
    dropped.clear();
  }

  /** Returns the bytes with which the rows of a key group's span begin. */
  private static byte[] start(int keyGroup, long span) {
    return ByteBuffer.allocate(Short.BYTES + Long.BYTES)
        .putShort((short) keyGroup)
        .putLong(span ^ Long.MIN_VALUE)
        .array();
  }

  private int group() {
    return ByteBuffer.wrap(currentKey.prefix()).getShort() - firstGroup;
  }

  private byte[] row(long span, M mapKey) {
    return form.of(prefix(span), mapKey, keys);
  }

  private byte[] prefix(long span) {
    byte[] key = currentKey.prefix();
    return ByteBuffer.allocate(key.length + Long.BYTES)
        .put(key, 0, Short.BYTES)
        .putLong(span ^ Long.MIN_VALUE)
        .put(key, Short.BYTES, key.length - Short.BYTES)
        .array();
  }
}
