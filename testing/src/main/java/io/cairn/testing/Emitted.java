package io.cairn.testing;

import io.cairn.agent.task.OperatorOutput;
import io.cairn.api.SideOutput;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the records that an operator emits to its main output and its side outputs, in order.
 */
final class Emitted<R> extends OperatorOutput<R> {
  private static final String MAIN = "";

  private final List<One> all = new ArrayList<>();

  private record One(String side, Object record) {}

  /** Creates an output. The operator must be called from the thread that calls this constructor. */
  Emitted() {
    super(new TestThread(Thread.currentThread()));
  }

  /**
   * Identifies the test's thread. It ignores the error that is reported when a different thread
   * emits. That is safe because the output itself throws that error at the next checkpoint or at
   * the end of the input.
   */
  private record TestThread(Thread own) implements Caller {
    @Override
    public boolean isOwn() {
      return Thread.currentThread() == own;
    }

    @Override
    public void misused(IllegalStateException why) {}
  }

  @Override
  protected void pass(R record) {
    all.add(new One(MAIN, record));
  }

  @Override
  protected <S> void pass(SideOutput<S> side, S record) {
    all.add(new One(side.id(), record));
  }

  int size() {
    return all.size();
  }

  /** Removes all but the first {@code size} records. */
  void forgetAfter(int size) {
    all.subList(size, all.size()).clear();
  }

  @SuppressWarnings("unchecked") // these records were passed to emit(R)
  List<R> records() {
    return (List<R>) of(MAIN);
  }

  @SuppressWarnings("unchecked") // these records were passed to emit(SideOutput<S>, S)
  <S> List<S> records(SideOutput<S> side) {
    return (List<S>) of(side.id());
  }

  private List<?> of(String side) {
    return all.stream().filter(one -> one.side.equals(side)).map(One::record).toList();
  }
}
