package io.cairn.changes;

import io.cairn.api.Aggregates;
import io.cairn.api.AsyncCalls;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedStream;
import io.cairn.api.Keys;
import io.cairn.api.ListState;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.Timer;
import io.cairn.api.ValueState;
import io.cairn.api.Windows;
import io.cairn.changes.Version.Node;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.Supplier;

/** The operators of the {@link CountedJob}. Each keeps its records waiting in another way. */
final class Stages {
  private static final Duration WAIT = Duration.ofMillis(1_500);
  private static final int OPEN_CALLS = 4;

  private Stages() {}

  /** Returns whether a buffer keeps this record until the input ends. */
  static boolean isKeptToTheEnd(long id) {
    return id % 10 == 9;
  }

  static <T extends CountedJob.Numbered> Stream<T> add(
      Stream<T> records, Node node, Serializer<T> type, AsyncCalls.Call<T, T> call) {
    String id = node.id();
    int tasks = node.parallelism();
    KeyedStream<Long, T> keyed =
        records.keyBy(record -> record.id() % Math.max(2, node.keys()), Long.class);
    Supplier<AsyncCalls<T, T>> calls = () -> AsyncCalls.one(call).atMost(OPEN_CALLS);
    return switch (node.kind()) {
      case PASS -> records.rebalance().process(id, tasks, Pass<T>::new, type);
      case CALL ->
          node.keys() == 0
              ? records.processAsync(id, tasks, calls, type)
              : keyed.processAsync(id, tasks, calls, type);
      case COUNT -> keyed.process(id, tasks, Count<T>::new, type);
      case DELAY -> keyed.process(id, tasks, () -> new Delay<>(type), type);
      case BUFFER -> keyed.process(id, tasks, () -> new Buffer<>(type), type);
      case FOLLOW -> records.process(id, tasks, Pass<T>::new, type);
      case WINDOW -> windows(keyed, node, type);
      case JOIN -> keyed.asOf(keyed).mapAll(id, tasks, (record, other) -> record, type);
      default -> throw new IllegalArgumentException(node + " is a sink");
    };
  }

  private static <T extends CountedJob.Numbered> Stream<T> windows(
      KeyedStream<Long, T> keyed, Node node, Serializer<T> type) {
    return keyed
        .window(Windows.tumbling(WAIT).processingTime())
        .aggregate(
            node.id(),
            node.parallelism(),
            Aggregates.top(1_000, Comparator.comparingLong(CountedJob.Numbered::id), type),
            (key, window, all) -> all,
            Serializers.listOf(type))
        .flatMap(
            (all, out) -> {
              for (T record : all) {
                out.emit(record);
              }
            },
            type);
  }

  private static final class Pass<T> implements Operator<T, T> {
    @Override
    public void process(T record, Output<T> out) throws Exception {
      out.emit(record);
    }
  }

  private static final class Count<T> implements KeyedOperator<Long, T, T> {
    private ValueState<Long> count;

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Long.class);
    }

    @Override
    public void process(Long key, T record, Output<T> out) throws Exception {
      count.put(count.getOr(0L) + 1);
      out.emit(record);
    }
  }

  private static final class Buffer<T extends CountedJob.Numbered>
      implements KeyedOperator<Long, T, T> {
    private final Serializer<T> type;
    private ListState<T> kept;

    Buffer(Serializer<T> type) {
      this.type = type;
    }

    @Override
    public void open(KeyedContext context) {
      kept = context.list("kept", type);
    }

    @Override
    public void process(Long key, T record, Output<T> out) throws Exception {
      if (isKeptToTheEnd(record.id())) {
        kept.add(record);
      } else {
        out.emit(record);
      }
    }

    @Override
    public void endOfInput(Keys<Long> keys, Output<T> out) throws Exception {
      keys.forEach(
          "kept",
          key -> {
            for (T record : kept.get()) {
              out.emit(record);
            }
            kept.clear();
          });
    }
  }

  private static final class Delay<T> implements KeyedOperator<Long, T, T> {
    private final Serializer<T> type;
    private ListState<T> held;
    private Timer release;

    Delay(Serializer<T> type) {
      this.type = type;
    }

    @Override
    public void open(KeyedContext context) {
      held = context.list("held", type);
      release = context.timer("release");
    }

    @Override
    public void process(Long key, T record, Output<T> out) {
      held.add(record);
      if (release.atMillis().isEmpty()) {
        release.set(release.nowMillis() + WAIT.toMillis());
      }
    }

    @Override
    public void onTimer(Long key, String timer, long atMillis, Output<T> out) throws Exception {
      emitHeld(out);
    }

    @Override
    public void endOfInput(Keys<Long> keys, Output<T> out) throws Exception {
      keys.forEach("held", key -> emitHeld(out));
    }

    private void emitHeld(Output<T> out) throws Exception {
      for (T record : held.get()) {
        out.emit(record);
      }
      held.clear();
    }
  }
}
