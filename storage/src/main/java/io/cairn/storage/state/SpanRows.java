package io.cairn.storage.state;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.Serializer;
import io.cairn.api.SpanState;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Values of keys by spans of time, as rows in the order of key group, then span: so the spans that
 * are of no use any more lie together, and go by one deletion for each key group, before a
 * snapshot. What is written and forgotten between two snapshots costs no place in files. Of the
 * store's owner thread.
 *
 * <p>A row is key group (2 bytes), span (8, with its sign turned), length of the key (4), key, and
 * the map key.
 */
final class SpanRows<M, V> implements SpanState<M, V> {
  private static final byte[] NOTHING = new byte[0];

  private final StateFamily family;
  private final CurrentKey currentKey;
  private final Serializer<M> keys;
  private final Serializer<V> values;
  private final SerializedForm form = new SerializedForm();
  private final int firstGroup;
  private final WrittenSpans written;

  /** By key group: spans before this one are not there, whatever the rows say. */
  private final long[] forgotten;

  /** By key group: before this one there are no rows. */
  private final long[] swept;

  SpanRows(StateFamily family, CurrentKey currentKey, Serializer<M> keys, Serializer<V> values) {
    this.family = family;
    this.currentKey = currentKey;
    this.keys = keys;
    this.values = values;
    KeyGroupRange range = currentKey.range();
    this.firstGroup = range.first();
    this.forgotten = new long[range.last() - firstGroup + 1];
    Arrays.fill(forgotten, Long.MIN_VALUE);
    this.swept = forgotten.clone();
    this.written = family.writtenSpans(newestSpan(family, range));
  }

  /** Of all rows; it takes one look for each key group that has some. */
  private static long newestSpan(StateFamily family, KeyGroupRange range) {
    long newest = Long.MIN_VALUE;
    int end = range.last() + 1;
    while (end > range.first()) {
      byte[] last =
          family.lastRow(StateFamily.groupPrefix(range.first()), StateFamily.groupPrefix(end));
      if (last == null) {
        break;
      }
      ByteBuffer row = ByteBuffer.wrap(last);
      end = row.getShort();
      newest = Math.max(newest, row.getLong() ^ Long.MIN_VALUE);
    }
    return newest;
  }

  static String schema(Serializer<?> keys, Serializer<?> values) {
    return "spans<" + keys.schema() + "," + values.schema() + ">";
  }

  @Override
  public @Nullable V get(long span, M mapKey) {
    if (span < forgotten[group()]) {
      return null;
    }
    byte[] row = row(span, mapKey);
    byte[] stored = written.mayHave(span, RowHash.of(row)) ? family.get(row) : null;
    return stored == null ? null : SerializedForm.read(stored, 0, values);
  }

  @Override
  public void put(long span, M mapKey, V value) {
    if (span >= forgotten[group()]) {
      byte[] row = row(span, mapKey);
      written.add(span, RowHash.of(row));
      family.put(row, form.of(NOTHING, value, values));
    }
  }

  @Override
  public void remove(long span, M mapKey) {
    byte[] row = row(span, mapKey);
    if (written.mayHave(span, RowHash.of(row))) { // else it needs no tombstone
      family.delete(row);
    }
  }

  @Override
  public void forEach(long span, BiConsumer<? super M, ? super V> action) {
    if (span < forgotten[group()]) {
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

  /** Visits each key once that has something in any span, as {@link StateFamily#forEachKey}. */
  void forEachKey(KeyVisitor visitor) {
    Set<ByteBuffer> seen = new HashSet<>(); // of one group: that of the last row
    int[] last = {-1};
    try {
      family.forEachRow(
          StateFamily.groupPrefix(firstGroup),
          StateFamily.groupPrefix(firstGroup + forgotten.length),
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
            if (span >= forgotten[group - firstGroup] && seen.add(ByteBuffer.wrap(key))) {
              currentKey.set(key, group);
              visitor.visit(key, group);
            }
          });
    } finally {
      currentKey.clear();
    }
  }

  /** Before a snapshot: deletes the rows of spans that are forgotten. */
  void sweep() {
    for (int group = 0; group < forgotten.length; group++) {
      if (forgotten[group] > swept[group]) {
        // No span is asked for again, so the cache may go on having its rows.
        family.deleteUnread(
            StateFamily.groupPrefix(firstGroup + group),
            ByteBuffer.allocate(Short.BYTES + Long.BYTES)
                .putShort((short) (firstGroup + group))
                .putLong(forgotten[group] ^ Long.MIN_VALUE)
                .array());
        swept[group] = forgotten[group];
      }
    }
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
