package io.cairn.storage.state;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What was added to the lists of a state lately, gathered by row. RocksDB keeps each addition as an
 * entry of its own, and a read visits them all: so those that come close together go there as one.
 * Of the store's owner thread.
 */
final class Appends {
  /** Four write buffers: a barrier waits a millisecond or two for them. */
  private static final int MOST_BYTES = 4 * WriteBuffer.MAX_BYTES;

  /** Of the objects of a row. */
  private static final int OVERHEAD_BYTES = 160;

  private final Map<ByteBuffer, ByteArrayOutputStream> rows = new HashMap<>();
  private int bytes;

  /** Adds to a row; returns whether there is room for more. */
  boolean add(byte[] row, byte[] value) {
    ByteArrayOutputStream added = rows.get(ByteBuffer.wrap(row));
    if (added == null) {
      added = new ByteArrayOutputStream(value.length);
      rows.put(ByteBuffer.wrap(row.clone()), added);
      bytes += OVERHEAD_BYTES + row.length;
    }
    added.writeBytes(value);
    bytes += value.length;
    return bytes < MOST_BYTES;
  }

  /** A row's value: what it had before, if anything, and what was added. */
  byte @Nullable [] behind(byte[] row, byte @Nullable [] before) {
    ByteArrayOutputStream added = rows.isEmpty() ? null : rows.get(ByteBuffer.wrap(row));
    if (added == null) {
      return before;
    }
    return before == null
        ? added.toByteArray()
        : ByteBuffer.allocate(before.length + added.size())
            .put(before)
            .put(added.toByteArray())
            .array();
  }

  /** The row is deleted. */
  void remove(byte[] row) {
    ByteArrayOutputStream added = rows.isEmpty() ? null : rows.remove(ByteBuffer.wrap(row));
    if (added != null) {
      bytes -= OVERHEAD_BYTES + row.length + added.size();
    }
  }

  /** Hands over each row with all that was added to it, and forgets them. */
  @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
  void drain(BiConsumer<byte[], byte[]> to) {
    rows.forEach((row, added) -> to.accept(row.array(), added.toByteArray()));
    rows.clear();
    bytes = 0;
  }
}
