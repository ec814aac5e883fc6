package io.cairn.storage.state.keyed;

import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.value.Inventory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * One series of {@link BlockRows blocks}: its place, and the numbers of the blocks that it has.
 *
 * <p>Each block is one <i>row</i>, which is a key-value pair in RocksDB. The row has the same
 * layout as a value of keyed state. In place of the record key, it has the name of the series
 * followed by the block number (8 bytes, big-endian).
 *
 * @param numbers only the task's thread may use this set
 */
public record BlockSeries(String name, int group, NavigableSet<Long> numbers) {
  public BlockSeries(String name, int group) {
    this(name, group, new TreeSet<>());
  }

  /** Adds the block with this row key to its series. The rows must arrive in key order. */
  public static void add(byte[] row, Map<String, BlockSeries> all) {
    ByteBuffer key = ByteBuffer.wrap(row);
    int group = key.getShort();
    byte[] name = new byte[key.getInt() - Long.BYTES];
    key.get(name);
    all.compute(
            new String(name, StandardCharsets.UTF_8),
            (text, known) ->
                known != null && known.group == group ? known : new BlockSeries(text, group))
        .numbers
        .add(key.getLong());
  }

  /** Returns the row key of a block. */
  public byte[] row(long number) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    byte[] key = Arrays.copyOf(bytes, bytes.length + Long.BYTES);
    ByteBuffer.wrap(key).putLong(bytes.length, number);
    return CurrentKey.prefixOf(key, key.length, group);
  }

  /** Describes the blocks, of which there must be at least one. */
  public Inventory.Blocks blocks() {
    return new Inventory.Blocks(numbers.first(), numbers.last(), numbers.size());
  }
}
