package io.cairn.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.InputSplit;
import io.cairn.api.JobArguments;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializer;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskMetrics;
import io.cairn.storage.blob.BlobStore;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** One attempt of a source's only instance, polled by the test's thread, and all that it says. */
final class SourceRun<T> implements TaskContext, Output<T>, AutoCloseable {
  /** What a source reported about a split in its last poll. */
  enum Split {
    IDLE,
    HOLDS,
    DOES_NOT_HOLD
  }

  private static final Duration DEADLINE = Duration.ofMinutes(2);

  final List<T> read = new ArrayList<>();
  final List<Object> deadLetters = new ArrayList<>();
  final Map<String, Split> splits = new HashMap<>();
  final Map<String, Long> counters = new HashMap<>();
  private final Map<String, List<?>> lists;
  private final Source<T> source;
  private int formatLevel = Integer.MAX_VALUE;
  private Optional<BadRecordPolicy> command = Optional.empty();
  private boolean hasDeadLetterSink;
  private boolean ended;

  /** Does not open the source yet. */
  SourceRun(TopicInput<T> input, Map<String, List<?>> checkpoint) {
    this.source = input.get();
    this.lists = new HashMap<>(checkpoint);
  }

  static <T> SourceRun<T> of(TopicInput<T> input) throws Exception {
    return of(input, Map.of());
  }

  static <T> SourceRun<T> of(TopicInput<T> input, Map<String, List<?>> checkpoint)
      throws Exception {
    return new SourceRun<>(input, checkpoint).open();
  }

  SourceRun<T> atLevel(int level) {
    formatLevel = level;
    return this;
  }

  /** As after {@code cairn job bad-records}. */
  SourceRun<T> commanded(BadRecordPolicy policy) {
    command = Optional.of(policy);
    return this;
  }

  SourceRun<T> withDeadLetterSink() {
    hasDeadLetterSink = true;
    return this;
  }

  @Override
  public boolean hasDeadLetterSink() {
    return hasDeadLetterSink;
  }

  SourceRun<T> open() throws Exception {
    try {
      source.open(this);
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
  Map<String, List<?>> checkpoint() throws Exception {
    source.snapshot();
    source.afterCheckpoint().ifPresent(Runnable::run);
    return Map.copyOf(lists);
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

  @Override
  public InputSplit inputSplit(String id) {
    return new InputSplit() {
      @Override
      public void begin() {}

      @Override
      public void idle() {
        splits.put(id, Split.IDLE);
      }

      @Override
      public void pause(boolean holds) {
        splits.put(id, holds ? Split.HOLDS : Split.DOES_NOT_HOLD);
      }

      @Override
      public void reached(long millis) {}

      @Override
      public void end() {}
    };
  }

  @Override
  @SuppressWarnings("unchecked") // a name always has the same type
  public <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution sharing) {
    lists.putIfAbsent(name, List.of());
    return new OperatorState<>() {
      @Override
      public List<V> get() {
        return (List<V>) lists.get(name);
      }

      @Override
      public void add(V element) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void set(List<? extends V> elements) {
        lists.put(name, List.copyOf(elements));
      }
    };
  }

  @Override
  public TaskMetrics metrics() {
    return new TaskMetrics() {
      @Override
      public Counter counter(String name) {
        return more -> counters.merge(name, more, Long::sum);
      }

      @Override
      public Gauge gauge(String name) {
        return value -> {};
      }

      @Override
      public Timer timer(String name) {
        return nanos -> {};
      }
    };
  }

  @Override
  public int formatLevel() {
    return formatLevel;
  }

  @Override
  public Optional<BadRecordPolicy> badRecordPolicy() {
    return command;
  }

  @Override
  public long jobId() {
    return 1;
  }

  @Override
  public long attempt() {
    return 1;
  }

  @Override
  public String operatorId() {
    return "in";
  }

  @Override
  public int instance() {
    return 0;
  }

  @Override
  public int parallelism() {
    return 1;
  }

  @Override
  public JobArguments arguments() {
    return JobArguments.none();
  }

  @Override
  public KeyGroupRange keyGroups() {
    return new KeyGroupRange(0, 127);
  }

  @Override
  public Optional<byte[]> restored() {
    return Optional.empty();
  }

  @Override
  public BlobStore openBlobStore(URI root) {
    throw new UnsupportedOperationException();
  }
}
