package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.Serializers;
import io.cairn.api.SpanState;
import io.cairn.api.ValueState;
import io.cairn.statereader.model.Model.Cell;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.keyed.TimedRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/** The keyed states of Cairn's own API. */
final class KeyedStates {
  private static final byte[] NOTHING = {};

  private KeyedStates() {}

  private static void clearEachKey(ModelTask task, Model model, Kind kind, Runnable clear) {
    task.store.forEachKey(kind.name().toLowerCase(Locale.ROOT), (key, group) -> clear.run());
    task.cells(model, kind).clear();
  }

  record Values(ModelTask task, ValueState<byte[]> state) implements Kind.State {
    Values(ModelTask task) {
      this(task, task.store.value("value", Serializers.bytes()));
    }

    @Override
    public void change(Model model, Dice dice) {
      Cell cell = new Cell(Kind.VALUE, task.at(dice.key(task.range)), 0);
      switch (dice.below(4)) {
        case 0 -> assertArrayEquals(model.get(cell), state.get(), cell::toString);
        case 1 -> {
          state.clear();
          model.remove(cell);
        }
        default -> {
          byte[] value = dice.value();
          state.put(value);
          model.put(cell, value);
        }
      }
    }

    @Override
    public void clear(Model model, Dice dice) {
      clearEachKey(task, model, Kind.VALUE, state::clear);
    }

    @Override
    public void read(Model into) {
      task.store.forEachKey(
          "value",
          (key, group) -> into.found(new Cell(Kind.VALUE, ModelTask.key(key), 0), state.get()));
    }
  }

  record Lists(ModelTask task, ListState<byte[]> state) implements Kind.State {
    Lists(ModelTask task) {
      this(task, task.store.list("list", Serializers.bytes()));
    }

    @Override
    public void change(Model model, Dice dice) {
      int key = task.at(dice.key(task.range));
      NavigableMap<Cell, Bytes> list = model.of(Kind.LIST, key);
      switch (dice.below(6)) {
        case 0 ->
            assertEquals(
                List.copyOf(list.values()), state.get().stream().map(Bytes::copyOf).toList());
        case 1 -> {
          state.clear();
          list.clear();
        }
        default -> {
          byte[] value = dice.value();
          state.add(value);
          model.put(new Cell(Kind.LIST, key, list.size()), value);
        }
      }
    }

    @Override
    public void clear(Model model, Dice dice) {
      clearEachKey(task, model, Kind.LIST, state::clear);
    }

    @Override
    public void read(Model into) {
      task.store.forEachKey(
          "list",
          (key, group) -> {
            int place = 0;
            for (byte[] element : state.get()) {
              into.found(new Cell(Kind.LIST, ModelTask.key(key), place++), element);
            }
          });
    }
  }

  record Maps(ModelTask task, MapState<Long, byte[]> state) implements Kind.State {
    Maps(ModelTask task) {
      this(task, task.store.map("map", Serializers.longs(), Serializers.bytes()));
    }

    @Override
    public void change(Model model, Dice dice) {
      Cell cell = new Cell(Kind.MAP, task.at(dice.key(task.range)), dice.below(6));
      switch (dice.below(10)) {
        case 0 -> assertArrayEquals(model.get(cell), state.get(cell.place()), cell::toString);
        case 1 -> assertEquals(model.of(Kind.MAP, cell.key()).isEmpty(), state.isEmpty());
        case 2 -> {
          state.clear();
          model.of(Kind.MAP, cell.key()).clear();
        }
        case 3, 4 -> {
          state.remove(cell.place());
          model.remove(cell);
        }
        default -> {
          byte[] value = dice.value();
          state.put(cell.place(), value);
          model.put(cell, value);
        }
      }
    }

    @Override
    public void clear(Model model, Dice dice) {
      clearEachKey(task, model, Kind.MAP, state::clear);
    }

    @Override
    public void read(Model into) {
      task.store.forEachKey(
          "map",
          (key, group) ->
              state.forEach(
                  (place, value) ->
                      into.found(new Cell(Kind.MAP, ModelTask.key(key), place), value)));
    }
  }

  /** The place of a cell is its span. Spans are written from the present time on. */
  record Spans(ModelTask task, SpanState<Long, byte[]> state) implements Kind.State {
    Spans(ModelTask task) {
      this(task, task.store.spans("spans", Serializers.longs(), Serializers.bytes()));
    }

    @Override
    public void change(Model model, Dice dice) {
      Cell cell = new Cell(Kind.SPANS, task.at(dice.key(task.range)), dice.now + dice.below(3));
      Set<Cell> ofGroup = model.in(Kind.SPANS, cell.group(), cell.group()).keySet();
      long earlier = dice.now - 1 - dice.below(3);
      switch (dice.below(12)) {
        case 0 -> assertArrayEquals(model.get(cell), state.get(cell.place(), 0L), cell::toString);
        case 1 -> {
          state.remove(cell.place(), 0L);
          model.remove(cell);
        }
        case 2, 3 -> {
          state.forgetBefore(earlier);
          ofGroup.removeIf(old -> old.place() < earlier);
        }
        case 4 -> {
          state.drop(cell.group(), earlier, earlier + 1);
          ofGroup.removeIf(old -> old.place() == earlier);
        }
        default -> {
          byte[] value = dice.value();
          state.put(cell.place(), 0L, value);
          model.put(cell, value);
        }
      }
    }

    @Override
    public void clear(Model model, Dice dice) {
      for (int group = task.range.first(); group <= task.range.last(); group++) {
        task.at(group);
        state.forgetBefore(dice.now);
      }
      task.cells(model, Kind.SPANS).keySet().removeIf(cell -> cell.place() < dice.now);
    }

    @Override
    public void read(Model into) {
      Map<Integer, long[]> spans = new HashMap<>();
      task.store.forEachKey(
          "spans",
          (key, group) -> {
            for (long span : spans.computeIfAbsent(group, of -> state.spansBefore(of, 1L << 40))) {
              Cell cell = new Cell(Kind.SPANS, ModelTask.key(key), span);
              state.forEach(span, (mapKey, value) -> into.found(cell, value));
            }
          });
    }
  }

  record Timers(ModelTask task, TimedRows state) implements Kind.State {
    Timers(ModelTask task) {
      this(task, task.store.timed("timers"));
    }

    @Override
    public void change(Model model, Dice dice) {
      int key = task.at(dice.key(task.range));
      // A burst passes the 64 removals that give a range deletion, or the 256 cached timers.
      int count = dice.oneIn(40) ? 60 + dice.below(240) : 1;
      long first = dice.now * 100 + dice.below(400) - 100;
      int choice = dice.below(8);
      if (choice == 0) {
        fire(model, first);
        return;
      }
      for (long time = first; time < first + count; time++) {
        if (choice == 1) {
          state.remove(time, "");
          model.remove(new Cell(Kind.TIMERS, key, time));
        } else {
          state.add(time, "");
          model.put(new Cell(Kind.TIMERS, key, time), NOTHING);
        }
      }
    }

    private void fire(Model model, long byTime) {
      Set<Cell> all = task.cells(model, Kind.TIMERS).keySet();
      for (long time : all.stream().mapToLong(Cell::place).sorted().toArray()) {
        if (time <= byTime) {
          TimedRows.Due due = state.takeDue(byTime);
          assertNotNull(due, "the timer at " + time);
          assertTrue(all.remove(new Cell(Kind.TIMERS, ModelTask.key(due.key()), time)));
          assertEquals(time, due.time());
        }
      }
      assertNull(state.takeDue(byTime));
    }

    @Override
    public void clear(Model model, Dice dice) {
      fire(model, Long.MAX_VALUE - 1);
    }

    @Override
    public void read(Model into) {
      List<Cell> all = new ArrayList<>();
      for (TimedRows.Due due; (due = state.takeDue(Long.MAX_VALUE - 1)) != null; ) {
        all.add(new Cell(Kind.TIMERS, ModelTask.key(due.key()), due.time()));
      }
      for (Cell cell : all) {
        into.found(cell, NOTHING);
        task.at(cell.key());
        state.add(cell.place(), ""); // Only firing a timer tells its key.
      }
    }
  }
}
