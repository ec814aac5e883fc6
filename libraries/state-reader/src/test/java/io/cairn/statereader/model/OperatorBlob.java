package io.cairn.statereader.model;

import io.cairn.statereader.model.Model.Cell;

/**
 * The bytes that an operator's {@code snapshot()} returns. A rescale needs the same bytes in all
 * tasks, so they depend only on the checkpoint. The model has a copy in each key group.
 */
record OperatorBlob(ModelTask task) implements Kind.State {
  private static final String NAME = "user";

  @Override
  public void beforeBarrier(Model model, long checkpointId) {
    byte[] blob = ModelTask.bytes((int) checkpointId);
    task.store.operatorState().put(NAME, blob);
    add(blob, model);
  }

  @Override
  public void change(Model model, Dice dice) {}

  @Override
  public void clear(Model model, Dice dice) {}

  @Override
  public void read(Model into) {
    add(task.store.operatorState().get(NAME), into);
  }

  private void add(byte[] blob, Model into) {
    for (int group = task.range.first(); blob != null && group <= task.range.last(); group++) {
      into.put(new Cell(Kind.BLOB, group, 0), blob);
    }
  }
}
