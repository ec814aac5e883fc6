package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.state.file.CellReader;
import io.cairn.cli.state.file.GivenValue;
import io.cairn.cli.state.file.StateTable;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.RowSorter;
import io.cairn.statereader.values.BadValueException;
import io.cairn.storage.state.value.KeyGroups;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The entries of an imported file, sorted by key, state and row. That is the order of {@code
 * RowsByKey}. The file may be larger than the memory. Only one thread may use an instance.
 *
 * <p>If the file sets only some fields of an entry, a <em>marker</em> precedes the entries of that
 * key and state. It says in time that the key's other entries stay.
 */
final class GivenRows implements Closeable {
  private static final byte MARKER = 0;
  private static final byte ENTRY = 1;

  /** A sorted value begins with the line's number and two flags. */
  private static final int HEADER_BYTES = Long.BYTES + 2;

  private final int keyGroups;
  private final StateTable table;
  private final List<StateLayout> states;
  private final RowSorter sorter;
  private long count;
  private @Nullable RowCursor sorted;

  /** The owner of the next entry or marker, or null at the end. */
  private byte @Nullable [] owner;

  /**
   * An entry of the file.
   *
   * @param line the number of its line or row
   * @param row the key of the stored row that holds it
   * @param index its place among the elements of a list
   * @param bareKey whether its key is not marked as text, so that it may have lost leading zeros
   * @param placed false for an element of a list whose index the file does not give
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared for equality.
  record Entry(
      long line, byte[] row, long index, GivenValue value, boolean bareKey, boolean placed) {}

  GivenRows(int keyGroups, StateTable table, Path scratch) {
    this.keyGroups = keyGroups;
    this.table = table;
    this.states = table.states();
    this.sorter = new RowSorter(scratch);
  }

  /** Returns the number of entries. */
  long count() {
    return count;
  }

  /**
   * Adds a row of the file, and returns its key.
   *
   * @throws BadValueException if the row does not fit the operator's state
   */
  byte[] add(JsonNode row, long line, CellReader cells) throws IOException {
    List<StateTable.Given> entries = table.entries(row, line, cells);
    for (StateTable.Given given : entries) {
      StateLayout state = states.get(given.state());
      byte[] stored = state.row(keyGroup(state, given), given.key(), given.entry());
      byte[] of = state.owner(stored);
      if (given.value().isPartial() && given.placed() && state.kind() != StateLayout.Kind.VALUE) {
        sorter.add(sortKey(of, given.state(), MARKER, new byte[0], 0), new byte[0]);
      }
      boolean list = state.kind() == StateLayout.Kind.LIST;
      byte[] key = sortKey(of, given.state(), ENTRY, stored, list ? Long.BYTES : 0);
      if (list) {
        long index = ByteBuffer.wrap(given.entry().number()).getLong();
        ByteBuffer.wrap(key).putLong(key.length - Long.BYTES, index ^ Long.MIN_VALUE);
      }
      byte[] value = given.value().pack(HEADER_BYTES);
      ByteBuffer header = ByteBuffer.wrap(value).putLong(line);
      header.put((byte) (given.bareKey() ? 1 : 0)).put((byte) (given.placed() ? 1 : 0));
      sorter.add(key, value);
      count++;
    }
    return entries.get(0).key();
  }

  private int keyGroup(StateLayout state, StateTable.Given given) {
    if (state.kind() != StateLayout.Kind.TABLE) {
      return KeyGroups.ofKey(given.key(), keyGroups);
    }
    long group = ByteBuffer.wrap(given.entry().number()).getLong();
    if (group < 0 || group >= keyGroups) {
      throw new BadValueException("the job has no key group " + group);
    }
    return (int) group;
  }

  private static byte[] sortKey(byte[] of, int state, byte tag, byte[] row, int room) {
    return ByteBuffer.allocate(of.length + Integer.BYTES + 1 + row.length + room)
        .put(of)
        .putInt(state)
        .put(tag)
        .put(row)
        .array();
  }

  /** Ends the adding of rows, and moves to the first entry. */
  void sort() throws IOException {
    sorted = sorter.sorted();
    advance();
  }

  private void advance() throws IOException {
    RowCursor cursor = Objects.requireNonNull(sorted);
    if (cursor.next()) {
      int keyLength = ByteBuffer.wrap(cursor.key()).getInt(Short.BYTES);
      owner = Arrays.copyOf(cursor.key(), Short.BYTES + Integer.BYTES + keyLength);
    } else {
      owner = null;
    }
  }

  /** Returns the {@linkplain StateLayout#owner owner} of the next entry, or null at the end. */
  byte @Nullable [] owner() {
    return owner;
  }

  private boolean isAt(byte[] of, int state, byte tag) {
    if (!Arrays.equals(owner, of)) {
      return false;
    }
    ByteBuffer key = ByteBuffer.wrap(Objects.requireNonNull(sorted).key()).position(of.length);
    return key.getInt() == state && key.get() == tag;
  }

  /** Returns whether the file sets only some fields of an entry of this key and state. */
  boolean takeMarkers(byte[] of, int state) throws IOException {
    boolean any = false;
    for (; isAt(of, state, MARKER); advance()) {
      any = true;
    }
    return any;
  }

  /** Takes the next entry if it belongs to this key and state, and otherwise returns null. */
  @Nullable Entry take(byte[] of, int state) throws IOException {
    if (!isAt(of, state, ENTRY)) {
      return null;
    }
    RowCursor cursor = Objects.requireNonNull(sorted);
    byte[] key = cursor.key();
    boolean list = states.get(state).kind() == StateLayout.Kind.LIST;
    int end = key.length - (list ? Long.BYTES : 0);
    ByteBuffer value = ByteBuffer.wrap(cursor.value());
    long line = value.getLong();
    boolean bareKey = value.get() != 0;
    boolean placed = value.get() != 0;
    advance();
    return new Entry(
        line,
        Arrays.copyOfRange(key, of.length + Integer.BYTES + 1, end),
        list ? ByteBuffer.wrap(key).getLong(end) ^ Long.MIN_VALUE : 0,
        GivenValue.unpack(value),
        bareKey,
        placed);
  }

  @Override
  public void close() throws IOException {
    sorter.close();
  }
}
