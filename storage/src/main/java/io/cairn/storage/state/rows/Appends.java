package io.cairn.storage.state.rows;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the elements that were recently appended to the lists of one list state. Each list is one
 * <i>row</i>, which is a key-value pair in RocksDB, and this class groups the appends by row. Only
 * the task thread that owns the state store may use this class.
 *
 * <p>RocksDB stores every append as a separate merge entry, and a read has to visit all these
 * entries. Combining several appends into one entry therefore makes reads faster.
 */
public final class Appends {
  /**
   * The capacity of this buffer, which is four times that of a {@link WriteBuffer}. The buffer is
   * flushed at each checkpoint barrier. If it is full, this delays the barrier by 1 to 2 ms.
   */
  private static final int MAX_BYTES = 4 * WriteBuffer.MAX_BYTES;

  /** The estimated memory that the Java objects of one row need. */
  private static final int OVERHEAD_BYTES = 160;

  private final Map<ByteBuffer, ByteArrayOutputStream> rows = new HashMap<>();
  private int bytes;

  /** Buffers an append to a row. Returns false if the buffer is now full and should be drained. */
  public boolean add(byte[] row, byte[] value) {
    ByteArrayOutputStream added = rows.get(ByteBuffer.wrap(row));
    if (added == null) {
      added = new ByteArrayOutputStream(value.length);
      rows.put(ByteBuffer.wrap(row.clone()), added);
      bytes += OVERHEAD_BYTES + row.length;
    }
    added.writeBytes(value);
    bytes += value.length;
    return bytes < MAX_BYTES;
  }

  /** Returns a row's earlier value followed by its buffered appends, or null if it has neither. */
  public byte @Nullable [] appendedTo(byte[] row, byte @Nullable [] before) {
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

  /** Discards the buffered appends of a row that is being deleted. */
  public void remove(byte[] row) {
    ByteArrayOutputStream added = rows.isEmpty() ? null : rows.remove(ByteBuffer.wrap(row));
    if (added != null) {
      bytes -= OVERHEAD_BYTES + row.length + added.size();
    }
  }

  /** Passes each row and its combined appends to the consumer, and empties this buffer. */
  @SuppressWarnings("ByteBufferBackingArray")
  public // Each buffer wraps a whole array.
  void drain(BiConsumer<byte[], byte[]> to) {
    rows.forEach((row, added) -> to.accept(row.array(), added.toByteArray()));
    rows.clear();
    bytes = 0;
  }
}
