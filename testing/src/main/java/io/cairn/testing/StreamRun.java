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
 * A test harness for a pipeline: a function from one stream to another, with any maps, filters,
 * windows and operators in between. The pipeline runs in the test's thread, with the same tasks,
 * channels and state store as in a cluster. Time advances only when the test advances it.
 *
 * <pre>{@code
 * static Stream<Views> hourly(Stream<Click> clicks) {
 *   return clicks
 *       .withWatermarks(Click::at, ofMinutes(1))
 *       .keyBy(Click::page, String.class)
 *       .window(Windows.tumbling(ofHours(1)))
 *       .aggregate("hourly", count(), Views::of, Views.class);
 * }
 *
 * try (var run = StreamRun.of(Click.class, Pages::hourly)) {
 *   run.process(new Click("/", at("12:10")), new Click("/", at("12:50")));
 *   run.checkpoint();
 *   run.process(new Click("/", at("12:55")));
 *   run.fail(); // replays the click at 12:55
 *   run.timeReaches(at("13:01"));
 *   assertEquals(List.of(new Views("/", at("12:00"), 3)), run.emitted());
 * }
 * }</pre>
 *
 * <p>Each method returns when the pipeline has processed everything that it can. If the pipeline
 * throws, the exception comes out of the harness method that was running it.
 *
 * @param <T> the records that the pipeline reads
 * @param <R> the records that it emits
 */
public final class StreamRun<T, R> implements AutoCloseable {
  private static final String INPUT = "test-input";
  private static final String OUTPUT = "test-output";

  private final Serializer<T> serializer;
  private final List<Element<T>> input = new ArrayList<>();
  private final List<R> emitted = new ArrayList<>();
  private final Map<String, List<Object>> sides = new TreeMap<>();
  private final List<SideOutput<?>> read;
  private boolean ended;
  private final SteppedJob job;

  /**
   * An element of the input: a record or a watermark.
   *
   * @param record the record, or empty if the element is a watermark
   * @param reached the watermark, in milliseconds since 1970
   */
  private record Element<T>(Optional<T> record, long reached) {}

  private StreamRun(
      Serializer<T> serializer, Function<Stream<T>, Stream<R>> pipeline, List<SideOutput<?>> read)
      throws Exception {
    this.serializer = serializer;
    this.read = List.copyOf(read);
    this.job = SteppedJob.start(definition(pipeline));
  }

  /**
   * Starts a pipeline with empty state.
   *
   * @param serializer the serializer of the input records
   * @param pipeline builds the pipeline on the input stream; it may call {@link
   *     Stream#withWatermarks} on that stream
   * @param sides the side outputs that the test wants to read with {@link #emitted(SideOutput)}.
   *     They must belong to the pipeline's last operator. The exception is {@link
   *     DeadLetter#OUTPUT}, which collects the dead letters of all operators
   */
  public static <T, R> StreamRun<T, R> of(
      Serializer<T> serializer, Function<Stream<T>, Stream<R>> pipeline, SideOutput<?>... sides)
      throws Exception {
    return new StreamRun<>(serializer, pipeline, List.of(sides));
  }

  /** Starts a pipeline with empty state, given the class of its input records. */
  public static <T, R> StreamRun<T, R> of(
      Class<T> type, Function<Stream<T>, Stream<R>> pipeline, SideOutput<?>... sides)
      throws Exception {
    return of(Serializers.of(type), pipeline, sides);
  }

  private JobDefinition definition(Function<Stream<T>, Stream<R>> pipeline) {
    return JobDefinition.of(
        (builder, arguments) -> {
          Stream<T> records = builder.source(INPUT, 1, Input::new, serializer).rebalance();
          Stream<R> result = pipeline.apply(records);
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

  /** A source that emits what the test has passed in so far, and then waits for more. */
  private final class Input implements Source<T> {
    private int next;
    private InputSplit split = InputSplit.untimed();

    @Override
    public void open(TaskContext context) {
      next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getInt()).orElse(0);
      split = context.inputSplit(INPUT);
    }

    @Override
    public Poll poll(Output<T> out) throws Exception {
      if (next == input.size()) {
        return ended ? Poll.end() : Poll.idle(Duration.ofMillis(1));
      }
      Element<T> element = input.get(next++);
      if (element.record().isPresent()) {
        out.emit(element.record().get());
      } else {
        split.reached(element.reached());
      }
      return Poll.more();
    }

    /** Always reports unread input, so that the watermark does not advance by itself. */
    @Override
    public Optional<InputProgress> inputProgress() {
      return Optional.of(new InputProgress(next, 1));
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Integer.BYTES).putInt(next).array();
    }
  }

  /** Passes records to the pipeline, in order. */
  @SafeVarargs
  public final void process(T... records) throws Exception {
    for (T record : records) {
      input.add(new Element<>(Optional.of(record), 0));
    }
    job.settle();
  }

  /**
   * Advances the watermark, which closes windows and fires event-time timers. Records with an older
   * timestamp are late from now on.
   */
  public void timeReaches(Instant time) throws Exception {
    input.add(new Element<>(Optional.empty(), time.toEpochMilli()));
    job.settle();
  }

  /**
   * Advances processing time, which fires processing-time timers and closes processing-time
   * windows.
   */
  public void clockReaches(Instant time) throws Exception {
    job.advanceTo(time.toEpochMilli());
  }

  /** Ends the input. The watermark advances to its maximum, so all windows close. */
  public void endOfInput() throws Exception {
    ended = true;
    job.end();
  }

  /** Returns the records emitted so far, except those that a {@link #fail failure} has undone. */
  public List<R> emitted() {
    return List.copyOf(emitted);
  }

  /**
   * Returns the records emitted to a side output, except those that a failure has undone.
   *
   * @throws IllegalArgumentException if the side output was not passed to {@code of}
   */
  @SuppressWarnings("unchecked") // the records were read by this side output's serializer
  public <S> List<S> emitted(SideOutput<S> side) {
    List<Object> there = sides.get(side.id());
    if (there == null) {
      throw new IllegalArgumentException(
          "side output '" + side.id() + "': pass it to StreamRun.of, after the pipeline");
    }
    return (List<S>) List.copyOf(there);
  }

  /** Takes a checkpoint, which {@link #fail} restores. */
  public void checkpoint() throws Exception {
    job.checkpoint();
  }

  /**
   * Simulates a failure. All tasks restore the last checkpoint, and the input since that checkpoint
   * is replayed.
   */
  public void fail() throws Exception {
    job.fail();
    job.settle();
  }

  /** Takes a checkpoint, and restores it with the given parallelism for each operator. */
  public void rescale(int parallelism) throws Exception {
    JobDefinition now = job.job();
    List<Integer> all = new ArrayList<>();
    for (OperatorDescription operator : now.graph().operators()) {
      all.add(now.keepsParallelism(operator.id()) ? operator.parallelism() : parallelism);
    }
    job.goOn(now.withParallelism(all));
    job.settle();
  }

  /**
   * Takes a checkpoint, and restores it with a new version of the pipeline. As in a cluster, the
   * new version must declare all states of the old one. The operators and the named timers that it
   * lacks are dropped, as with {@code --drop-state}.
   */
  public void upgrade(Function<Stream<T>, Stream<R>> pipeline) throws Exception {
    job.goOn(definition(pipeline));
    job.settle();
  }

  /** Closes the operators and deletes their state. */
  @Override
  public void close() throws IOException {
    job.close();
  }
}
