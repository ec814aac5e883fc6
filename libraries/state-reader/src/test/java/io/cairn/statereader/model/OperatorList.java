package io.cairn.statereader.model;

import io.cairn.statereader.model.Model.Cell;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A list of operator state. Each element begins with a key, which no other element has. The tasks
 * divide a union list by these keys, as sources do with their splits.
 */
final class OperatorList implements Kind.State {
  private final ModelTask task;
  private final OperatorStateStore.Redistribution redistribution;
  private final Kind kind;
  private final List<byte[]> elements = new ArrayList<>();

  OperatorList(ModelTask task, OperatorStateStore.Redistribution redistribution) {
    this.task = task;
    this.redistribution = redistribution;
    boolean union = redistribution == OperatorStateStore.Redistribution.UNION;
    this.kind = union ? Kind.UNION_LIST : Kind.SPLIT_LIST;
    List<byte[]> restored = task.store.operatorState().getList(kind.name());
    for (byte[] element : restored == null ? List.<byte[]>of() : restored) {
      if (!union || task.range.contains(cell(element).group())) {
        elements.add(element);
      }
    }
    keep();
  }

  private Cell cell(byte[] element) {
    return new Cell(kind, ModelTask.key(element), 0);
  }

  private void keep() {
    task.store.operatorState().putList(kind.name(), redistribution, elements);
  }

  @Override
  public void change(Model model, Dice dice) {
    if (dice.below(8) < elements.size()) {
      model.remove(cell(elements.remove(dice.below(elements.size()))));
    } else {
      // A large element is too large for a snapshot in memory.
      int length =
          Integer.BYTES
              + dice.below(
                  dice.oneIn(dice.valueBytes > 100 ? 30 : 300) ? 150_000 : dice.valueBytes);
      int key = dice.group(task.range) + Model.GROUPS * dice.serial();
      byte[] element = ByteBuffer.wrap(dice.bytes(length)).putInt(key).array();
      elements.add(element);
      model.put(cell(element), element);
    }
    keep();
  }

  @Override
  public void clear(Model model, Dice dice) {
    elements.forEach(element -> model.remove(cell(element)));
    elements.clear();
    keep();
  }

  @Override
  public void read(Model into) {
    elements.forEach(element -> into.found(cell(element), element));
  }
}
