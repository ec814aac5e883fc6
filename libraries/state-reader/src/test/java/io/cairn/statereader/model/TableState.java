package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import io.cairn.statereader.model.Model.Cell;
import io.cairn.storage.snapshot.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A table of a Flink job. A key is the prefix of its rows, and the place is their suffix. The
 * metadata of each key group is a cell with the key -1.
 */
record TableState(ModelTask task) implements Kind.State {
  private static final String NAME = "flink/table";

  private Rows rows() {
    return task.store.rows().open(NAME);
  }

  private static RowKey row(int key, long place) {
    byte[] bytes = ByteBuffer.allocate(Integer.BYTES + 1).putInt(key).put((byte) place).array();
    return new RowKey().set(key % Model.GROUPS, bytes, 0, Integer.BYTES, bytes.length);
  }

  @Override
  public void change(Model model, Dice dice) {
    Cell cell = new Cell(Kind.TABLE, dice.key(task.range), dice.below(4));
    RowKey row = row(cell.key(), cell.place());
    byte[] value = dice.value();
    byte[] old = model.get(cell);
    switch (dice.oneIn(dice.valueBytes < 600 ? 20 : 300) ? -1 : dice.below(8)) {
      case -1 -> {
        rows().setMetadata(new TableMetadata(cell.group(), cell.group(), value));
        model.put(new Cell(Kind.TABLE, cell.group(), -1, 0), value);
      }
      case 0 -> {
        ByteRange found = rows().get(row);
        assertArrayEquals(old, found == null ? null : found.toByteArray(), cell::toString);
      }
      case 1 -> {
        List<Bytes> found = new ArrayList<>();
        for (RowCursor all = rows().prefixCursor(row(cell.key(), 0), 3); all.next(); ) {
          found.add(Bytes.copyOf(all.value().toByteArray()));
        }
        assertEquals(List.copyOf(model.of(Kind.TABLE, cell.key()).values()), found);
      }
      case 2 -> {
        rows().delete(row);
        model.remove(cell);
      }
      case 3, 4 -> {
        rows().append(row, value, 0, value.length);
        byte[] before = old == null ? new byte[0] : old;
        model.put(
            cell, ByteBuffer.allocate(before.length + value.length).put(before).put(value).array());
      }
      case 5 -> {
        rows().putUncached(row, value, 0, value.length);
        model.put(cell, value);
      }
      default -> {
        rows().put(row, value, 0, value.length);
        model.put(cell, value);
      }
    }
  }

  @Override
  public void clear(Model model, Dice dice) {
    boolean unused = task.store.rows().drop(NAME);
    task.cells(model, Kind.TABLE).clear();
  }

  @Override
  public void read(Model into) {
    RowCursor all = rows().cursor(RowKey.firstOf(task.range.first()), task.range.last(), 100);
    while (all.next()) {
      ByteBuffer key = ByteBuffer.wrap(all.key().copy().array());
      into.found(new Cell(Kind.TABLE, key.getInt(), key.get()), all.value().toByteArray());
    }
    for (TableMetadata metadata : rows().metadata()) {
      for (int group = metadata.firstKeyGroup(); group <= metadata.lastKeyGroup(); group++) {
        into.found(new Cell(Kind.TABLE, group, -1, 0), metadata.bytes());
      }
    }
  }
}
