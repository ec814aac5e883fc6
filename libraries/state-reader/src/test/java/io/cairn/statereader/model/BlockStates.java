package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.cairn.api.TaskBlocks;
import io.cairn.statereader.model.Model.Cell;
import io.cairn.storage.snapshot.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;

/** The two uses of blocks. A series is named after a key in its key group. */
final class BlockStates {
  private BlockStates() {}

  /** Blocks in a store and in the model. */
  private abstract static class Blocks implements Kind.State {
    final ModelTask task;
    private final Kind kind;
    private final TaskBlocks blocks;

    Blocks(ModelTask task, Kind kind) {
      this.task = task;
      this.kind = kind;
      this.blocks = task.store.blocks(kind.name().toLowerCase(Locale.ROOT), "bytes");
    }

    final void put(Model model, int series, long number, byte[] block) {
      blocks.put(Integer.toString(series), number, block);
      model.put(new Cell(kind, series, number), block);
    }

    final void removeUpTo(Model model, Cell last) {
      assertArrayEquals(model.get(last), blocks.get(Integer.toString(last.key()), last.place()));
      blocks.removeUpTo(Integer.toString(last.key()), last.place());
      model.of(kind, last.key()).headMap(last, true).clear();
    }

    @Override
    public final void clear(Model model, Dice dice) {
      for (NavigableMap<Cell, Bytes> all = task.cells(model, kind); !all.isEmpty(); ) {
        removeUpTo(model, all.lastKey());
      }
    }

    @Override
    public final void read(Model into) {
      blocks
          .series()
          .forEach(
              (series, first) -> {
                long number = first;
                for (byte[] block; (block = blocks.get(series, number)) != null; number++) {
                  into.found(new Cell(kind, Integer.parseInt(series), number), block);
                }
              });
    }
  }

  /** Each attempt appends to a series of its own, and removes the oldest blocks of any series. */
  static final class Outbox extends Blocks {
    private int own;
    private long newest;

    Outbox(ModelTask task) {
      super(task, Kind.OUTBOX);
    }

    @Override
    public void change(Model model, Dice dice) {
      List<Cell> waiting = List.copyOf(task.cells(model, Kind.OUTBOX).keySet());
      if (!waiting.isEmpty() && dice.oneIn(dice.valueBytes > 100 ? 30 : 3)) {
        removeUpTo(model, waiting.get(dice.below(waiting.size())));
      } else {
        own = newest > 0 ? own : task.range.first() + Model.GROUPS * dice.serial();
        put(model, own, ++newest, dice.value());
      }
    }
  }

  /** A task replaces all its series with one, whose numbers may have been used before. */
  static final class Array extends Blocks {
    private long next;

    Array(ModelTask task) {
      super(task, Kind.ARRAY);
    }

    @Override
    public void change(Model model, Dice dice) {
      if (dice.valueBytes > 100 && !dice.oneIn(10)) {
        return;
      }
      clear(model, dice);
      next = dice.oneIn(8) ? 0 : next;
      for (int left = dice.below(4); left > 0; left--) {
        put(model, task.range.first(), next++, dice.bytes(dice.below(dice.valueBytes * 12)));
      }
    }
  }
}
