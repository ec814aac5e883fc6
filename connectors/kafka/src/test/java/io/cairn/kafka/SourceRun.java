package io.cairn.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskContext.SplitState;
import io.cairn.testing.FakeTaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** One attempt of a source's only task. The test's thread polls it, and keeps what it reports. */
final class SourceRun<T> implements Output<T>, AutoCloseable {

  private static final Duration DEADLINE = Duration.ofMinutes(2);

  final List<T> read = new ArrayList<>();
  final List<Object> deadLetters = new ArrayList<>();
  final FakeTaskContext context = new FakeTaskContext().inCluster("").inJob(1).inOperator("in");

  /** What the source has reported about its splits in the last poll. */
  final Map<String, SplitState> splits = context.splitStates();

  final Map<String, Long> counters = context.counters();
  private final Source<T> source;
  private boolean ended;

  /** Creates the source without opening it. */
  SourceRun(TopicInput<T> input, FakeTaskState checkpoint) {
    this.source = input.get();
    context.restoring(checkpoint);
  }

  static <T> SourceRun<T> of(TopicInput<T> input) throws Exception {
    return of(input, FakeTaskState.NONE);
  }

  static <T> SourceRun<T> of(TopicInput<T> input, FakeTaskState checkpoint) throws Exception {
    return new SourceRun<>(input, checkpoint).open();
  }

  SourceRun<T> atLevel(int level) {
    context.atLevel(level);
    return this;
  }

  /** Sets the policy as {@code cairn job bad-records} does. */
  SourceRun<T> commanded(BadRecordPolicy policy) {
    context.withPolicy(Optional.of(policy));
    return this;
  }

  SourceRun<T> withDeadLetterSink() {
    context.withDeadLetterSink(true);
    return this;
  }

  SourceRun<T> open() throws Exception {
    try {
      source.open(context);
      return this;
    } catch (Exception e) {
      source.close();
      throw e;
    }
  }

  /** Polls at least once, and until the condition holds. */
  SourceRun<T> until(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + DEADLINE.toNanos();
    do {
      assertTrue(System.nanoTime() < deadline, () -> "not in time: " + read + splits + trouble());
      splits.clear();
      Poll poll = source.poll(this);
      ended = poll.state() == Poll.State.END;
      LockSupport.parkNanos(poll.pauseNanos());
    } while (!condition.call());
    return this;
  }

  SourceRun<T> untilRead(int count) throws Exception {
    return until(() -> read.size() >= count);
  }

  SourceRun<T> untilEnd() throws Exception {
    return until(() -> ended);
  }

  SourceRun<T> untilTrouble(String fragment) throws Exception {
    return until(() -> trouble().contains(fragment));
  }

  /** Polls until the source fails with a message that has all these fragments. */
  Exception fails(String... fragments) {
    Exception failure = assertThrows(Exception.class, this::untilEnd);
    for (String fragment : fragments) {
      assertTrue(
          String.valueOf(failure.getMessage()).contains(fragment), fragment + " in " + failure);
    }
    return failure;
  }

  String trouble() {
    try {
      return source.inputTrouble().orElse("");
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  long left() throws Exception {
    return source.inputProgress().orElseThrow().left();
  }

  /** Takes a checkpoint and completes it. */
  FakeTaskState checkpoint() throws Exception {
    source.snapshot();
    source.afterCheckpoint().ifPresent(Runnable::run);
    return context.checkpoint();
  }

  @Override
  public void close() {
    try {
      source.close();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void emit(T record) {
    read.add(record);
  }

  @Override
  public <S> void emit(SideOutput<S> side, S record) {
    assertEquals(record instanceof DeadLetter, side.equals(DeadLetter.OUTPUT));
    deadLetters.add(record);
  }
}
