package io.cairn.testing;

import io.cairn.agent.task.OperatorOutput;
import io.cairn.api.SideOutput;
import java.util.ArrayList;
import java.util.List;

/** What an operator has emitted, in order, with the side outputs. */
final class Emitted<R> extends OperatorOutput<R> {
  private static final String USUAL = "";

  private final List<One> all = new ArrayList<>();

  private record One(String side, Object record) {}

  /** Of an operator whose calls this thread makes. */
  Emitted() {
    super(new TestThread(Thread.currentThread()));
  }

  /** Misuse comes out of the next checkpoint, or the end of the input. */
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
    all.add(new One(USUAL, record));
  }

  @Override
  protected <S> void pass(SideOutput<S> side, S record) {
    all.add(new One(side.id(), record));
  }

  int size() {
    return all.size();
  }

  /** Forgets what came after the first so many. */
  void forgetAfter(int size) {
    all.subList(size, all.size()).clear();
  }

  @SuppressWarnings("unchecked") // what came through emit(R)
  List<R> records() {
    return (List<R>) of(USUAL);
  }

  @SuppressWarnings("unchecked") // what came through emit(SideOutput<S>, S)
  <S> List<S> records(SideOutput<S> side) {
    return (List<S>) of(side.id());
  }

  private List<?> of(String side) {
    return all.stream().filter(one -> one.side.equals(side)).map(One::record).toList();
  }
}
