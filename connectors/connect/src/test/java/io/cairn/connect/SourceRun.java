package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskContext.SplitState;
import io.cairn.testing.FakeTaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Drives one instance of a source on the test's thread, and keeps what it emits. */
final class SourceRun<T> implements AutoCloseable, Output<T> {
  private static final long DEADLINE_NANOS = TimeUnit.MINUTES.toNanos(2);

  final List<T> read = new ArrayList<>();
  final List<Object> side = new ArrayList<>();
  final Source<T> source;
  private final FakeTaskContext context;

  SourceRun(Supplier<Source<T>> code) throws Exception {
    this(code, FakeTaskState.NONE);
  }

  SourceRun(Supplier<Source<T>> code, FakeTaskState restored) throws Exception {
    this(code, new FakeTaskContext().restoring(restored));
  }

  SourceRun(Supplier<Source<T>> code, FakeTaskContext context) throws Exception {
    this.source = code.get();
    this.context = context.inJob(1).inOperator("orders");
    source.open(context);
  }

  /** Returns whether the source has last reported that it has read to the end. */
  boolean isIdle() {
    return context.splitStates().containsValue(SplitState.IDLE);
  }

  /** Polls until the condition holds. */
  void until(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + DEADLINE_NANOS;
    while (!condition.call()) {
      assertTrue(System.nanoTime() < deadline, () -> read + " " + source.inputTrouble());
      Poll poll = source.poll(this);
      LockSupport.parkNanos(poll.pauseNanos());
    }
  }

  /** Polls until so many records have been emitted in all. */
  void untilRead(int count) throws Exception {
    until(() -> read.size() >= count);
  }

  /** Polls until the source fails, and returns what everybody would see of that. */
  String untilFailure() {
    return shown(assertThrows(Exception.class, () -> until(() -> false)));
  }

  static String shown(Throwable failure) {
    return Failures.chain(failure).stream()
        .map(Throwable::toString)
        .collect(Collectors.joining(": "));
  }

  static void assertSays(String expected, String message) {
    assertTrue(message.contains(expected), message);
  }

  /** Takes a checkpoint and completes it. */
  FakeTaskState checkpoint() throws Exception {
    byte[] unused = source.snapshot();
    source.afterCheckpoint().ifPresent(Runnable::run);
    return context.checkpoint();
  }

  @Override
  public void emit(T record) {
    read.add(record);
  }

  @Override
  public <S> void emit(SideOutput<S> output, S record) {
    side.add(record);
  }

  @Override
  public void close() {
    try {
      source.close();
    } catch (Exception e) {
      throw new AssertionError("the source does not close", e);
    }
  }
}
