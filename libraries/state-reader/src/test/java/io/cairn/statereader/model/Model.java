package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.storage.snapshot.Bytes;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What the tasks of an operator must hold, as one sorted map. */
final class Model {
  static final int GROUPS = 12;

  /**
   * The address of one value. A key belongs to the key group {@code key % GROUPS}.
   *
   * @param place a position in a list, a map key, a time or the number of a block
   */
  record Cell(Kind kind, int group, int key, long place) {
    Cell(Kind kind, int key, long place) {
      this(kind, key % GROUPS, key, place);
    }
  }

  private static final Comparator<Cell> ORDER =
      Comparator.comparing(Cell::kind)
          .thenComparingInt(Cell::group)
          .thenComparingInt(Cell::key)
          .thenComparingLong(Cell::place);

  private final NavigableMap<Cell, Bytes> cells = new TreeMap<>(ORDER);

  Model copy() {
    Model copy = new Model();
    copy.cells.putAll(cells);
    return copy;
  }

  void put(Cell cell, byte[] value) {
    cells.put(cell, Bytes.copyOf(value));
  }

  /** Adds what has been read from a store, where no cell may be twice. */
  void found(Cell cell, byte[] value) {
    assertNull(cells.put(cell, Bytes.copyOf(value)), () -> cell + " was found twice");
  }

  byte[] get(Cell cell) {
    return cells.containsKey(cell) ? cells.get(cell).toByteArray() : null;
  }

  boolean remove(Cell cell) {
    return cells.remove(cell) != null;
  }

  /** Returns a view of the cells of one key. */
  NavigableMap<Cell, Bytes> of(Kind kind, int key) {
    return cells.subMap(
        new Cell(kind, key, Long.MIN_VALUE), true, new Cell(kind, key, Long.MAX_VALUE), true);
  }

  /** Returns a view of the cells in some key groups. */
  NavigableMap<Cell, Bytes> in(Kind kind, int firstGroup, int lastGroup) {
    return cells.subMap(
        new Cell(kind, firstGroup, Integer.MIN_VALUE, 0),
        true,
        new Cell(kind, lastGroup + 1, Integer.MIN_VALUE, 0),
        false);
  }

  /** Fails at the first cell in which the stores differ from this model. */
  void assertIs(Model stored) {
    cells.forEach((cell, value) -> assertEquals(value, stored.cells.get(cell), cell::toString));
    stored.cells.forEach((cell, value) -> assertEquals(cells.get(cell), value, cell::toString));
  }
}
