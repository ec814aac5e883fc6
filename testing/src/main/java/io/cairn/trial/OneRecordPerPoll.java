package io.cairn.trial;

import io.cairn.api.Output;
import io.cairn.api.SideOutput;

/**
 * An output that asks a source to end its poll after each record, so that a checkpoint can fall
 * between any two records.
 */
record OneRecordPerPoll<T>(Output<T> output) implements Output<T> {
  @Override
  public void emit(T record) throws Exception {
    output.emit(record);
  }

  @Override
  public <S> void emit(SideOutput<S> side, S record) throws Exception {
    output.emit(side, record);
  }

  @Override
  public boolean takesMore() {
    return false;
  }
}
