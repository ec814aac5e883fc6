package io.cairn.testing;

import io.cairn.api.DeadLetter;
import io.cairn.api.InputProgress;
import io.cairn.api.InputSplit;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.OperatorDescription;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Runs a part of a job in a test, in its thread: a function from one stream to another, such as
 * windows. Tasks, channels and state are those of an agent; the time is that of the test.
 *
 * <pre>{@code
 * try (var run = StreamRun.of(records(Click.class), Pages::hourly)) {
 *   run.process(new Click("/", at("12:10")), new Click("/", at("12:50")));
 *   run.checkpoint();
 *   run.process(new Click("/", at("12:55")));
 *   run.fail(); // what came since the checkpoint is read again
 *   run.timeReaches(at("13:00"));
 *   assertEquals(List.of(new Views("/", at("12:00"), 3)), run.emitted());
 * }
 * }</pre>
 *
 * <p>What the code throws comes out of the call that made it work.
 *
 * @param <T> what the part reads
 * @param <R> what it emits
 */
public final class StreamRun<T, R> implements AutoCloseable {
  private static final String INPUT = "test-input";
  private static final String OUTPUT = "test-output";

  private final Serializer<T> serializer;
  private final List<Said<T>> input = new ArrayList<>();
  private final List<R> emitted = new ArrayList<>();
  private final Map<String, List<Object>> sides = new TreeMap<>();
  private final List<SideOutput<?>> read;
  private boolean ended;
  private final SteppedJob job;

  /**
   * What the input says next.
   *
   * @param record empty: that a time has come
   */
  private record Said<T>(Optional<T> record, long reached) {}

  private StreamRun(
      Serializer<T> serializer, Function<Stream<T>, Stream<R>> part, List<SideOutput<?>> read)
      throws Exception {
    this.serializer = serializer;
    this.read = List.copyOf(read);
    this.job = SteppedJob.start(definition(part));
  }

  /**
   * A part that begins.
   *
   * @param serializer of what it reads
   * @param part from its input, of which it may say {@link Stream#withWatermarks}, to its output
   * @param sides of the last operator, to be looked at by {@link #emitted(SideOutput)}; {@link
   *     DeadLetter#OUTPUT} collects the dead letters of all operators
   */
  public static <T, R> StreamRun<T, R> of(
      Serializer<T> serializer, Function<Stream<T>, Stream<R>> part, SideOutput<?>... sides)
      throws Exception {
    return new StreamRun<>(serializer, part, List.of(sides));
  }

  /** Does the same with a class instead of its serializer. */
  public static <T, R> StreamRun<T, R> of(
      Class<T> type, Function<Stream<T>, Stream<R>> part, SideOutput<?>... sides) throws Exception {
    return of(Serializers.of(type), part, sides);
  }

  private JobDefinition definition(Function<Stream<T>, Stream<R>> part) {
    return JobDefinition.of(
        (builder, arguments) -> {
          Stream<T> records = builder.source(INPUT, 1, Input::new, serializer).rebalance();
          Stream<R> result = part.apply(records);
          result.rebalance().sink(OUTPUT, 1, () -> new ListSink<>(emitted));
          builder.keepParallelism(INPUT, OUTPUT);
          for (SideOutput<?> side : read) {
            List<Object> there = sides.computeIfAbsent(side.id(), id -> new ArrayList<>());
            String id = OUTPUT + "-" + side.id();
            if (side.equals(DeadLetter.OUTPUT)) {
              builder.deadLetters(id, () -> new ListSink<>(there));
            } else {
              result.side(side).rebalance().sink(id, 1, () -> new ListSink<>(there));
            }
            builder.keepParallelism(id);
          }
        },
        JobArguments.none());
  }

  /** Reads what the test has said so far, and waits. */
  private final class Input implements Source<T> {
    private int next;
    private InputSplit part = InputSplit.untimed();

    @Override
    public void open(TaskContext context) {
      next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getInt()).orElse(0);
      part = context.inputSplit(INPUT);
    }

    @Override
    public Poll poll(Output<T> out) throws Exception {
      if (next == input.size()) {
        return ended ? Poll.end() : Poll.idle(Duration.ofMillis(1));
      }
      Said<T> said = input.get(next++);
      if (said.record().isPresent()) {
        out.emit(said.record().get());
      } else {
        part.reached(said.reached());
      }
      return Poll.more();
    }

    /** There is always something left, so that time does not go on by itself. */
    @Override
    public Optional<InputProgress> inputProgress() {
      return Optional.of(new InputProgress(next, 1));
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Integer.BYTES).putInt(next).array();
    }
  }

  /** Gives it records, one after the other. */
  @SafeVarargs
  public final void process(T... records) throws Exception {
    for (T record : records) {
      input.add(new Said<>(Optional.of(record), 0));
    }
    job.settle();
  }

  /** Has the time of the stream come so far: what is older is late from then on. */
  public void timeReaches(Instant time) throws Exception {
    input.add(new Said<>(Optional.empty(), time.toEpochMilli()));
    job.settle();
  }

  /** Moves the machine's clock on, for what goes by that. */
  public void clockReaches(Instant time) throws Exception {
    job.advanceTo(time.toEpochMilli());
  }

  /** All input was read; time ends, and all windows close. */
  public void endOfInput() throws Exception {
    ended = true;
    job.end();
  }

  /** All that was emitted so far, but for what a failure has undone. */
  public List<R> emitted() {
    return List.copyOf(emitted);
  }

  /** The same of a side output that was named at the start. */
  @SuppressWarnings("unchecked") // as it was read by the serializer of this output
  public <S> List<S> emitted(SideOutput<S> side) {
    List<Object> there = sides.get(side.id());
    if (there == null) {
      throw new IllegalArgumentException(
          "side output '" + side.id() + "': name it where the run begins, behind the part");
    }
    return (List<S>) List.copyOf(there);
  }

  /** Takes a checkpoint, to which a {@link #fail failure} leads back. */
  public void checkpoint() throws Exception {
    job.checkpoint();
  }

  /** All tasks fail, go on from the last checkpoint, and read again what came since. */
  public void fail() throws Exception {
    job.fail();
    job.settle();
  }

  /** Goes on with so many instances of each operator. */
  public void rescale(int parallelism) throws Exception {
    JobDefinition now = job.job();
    List<Integer> all = new ArrayList<>();
    for (OperatorDescription operator : now.graph().operators()) {
      all.add(now.keepsParallelism(operator.id()) ? operator.parallelism() : parallelism);
    }
    job.goOn(now.withParallelism(all));
    job.settle();
  }

  /** Goes on with a new version, which must declare the states of the old one. */
  public void upgrade(Function<Stream<T>, Stream<R>> part) throws Exception {
    job.goOn(definition(part));
    job.settle();
  }

  /** Closes the operators and deletes their state. */
  @Override
  public void close() throws IOException {
    job.close();
  }
}
