package io.cairn.testing.changes;

import io.cairn.api.Aggregates;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedStream;
import io.cairn.api.OperatorCode;
import io.cairn.api.Output;
import io.cairn.api.Stream;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import io.cairn.api.Windows;
import io.cairn.api.generator.Generator;
import io.cairn.testing.OperatorRun;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Runs one built-in operator on a single key. A record is its own time, in minutes since {@link
 * #BEGIN}. This class needs only the API of release 0.4.0, with whose jars {@link #main} has
 * written the states in {@code golden/state-0.4.0}.
 */
final class OneOperator {
  /** 2026-01-01T00:00Z. */
  private static final long BEGIN = 1_767_225_600_000L;

  private OneOperator() {}

  static long at(long minute) {
    return BEGIN + minute * 60_000;
  }

  private static OperatorRun<Object, Object> run(Function<KeyedStream<Long, Long>, Stream<?>> part)
      throws Exception {
    JobDefinition job =
        JobDefinition.of(
            (builder, arguments) -> {
              Stream<Long> minutes =
                  builder
                      .source("minutes", Generator.numbers())
                      .withWatermarksMillis(OneOperator::at, Duration.ZERO);
              var unused = part.apply(minutes.keyBy(minute -> 0L, Long.class));
            },
            JobArguments.none());
    @SuppressWarnings("unchecked") // The tests pass the records that the operator takes.
    var code = (OperatorCode.OfKeyed<Long, Object, Object>) job.code(1);
    return OperatorRun.ofKeyed(code.code(), record -> 0L, Long.class);
  }

  /** Emits the previous record, if it has not expired. Null stands for no TTL. */
  static OperatorRun<Object, Object> previous(Ttl ttl) throws Exception {
    var operator =
        new KeyedOperator<Long, Long, String>() {
          private ValueState<Long> last;

          @Override
          public void open(KeyedContext context) {
            last =
                ttl == null
                    ? context.value("last", Long.class)
                    : context.value("last", Long.class, ttl);
          }

          @Override
          public void process(Long key, Long minute, Output<String> out) throws Exception {
            out.emit(minute + " after " + last.get());
            last.put(minute);
          }
        };
    return run(minutes -> minutes.process("op", () -> operator, String.class));
  }

  static OperatorRun<Object, Object> unique(Duration within) throws Exception {
    return run(minutes -> minutes.deduplicate("op", within));
  }

  static OperatorRun<Object, Object> counts(Windows windows) throws Exception {
    return run(
        minutes ->
            minutes
                .window(windows)
                .aggregate(
                    "op",
                    Aggregates.count(),
                    (key, window, count) ->
                        (window.start().toEpochMilli() - BEGIN) / 60_000
                            + ".."
                            + (window.end().toEpochMilli() - BEGIN) / 60_000
                            + ": "
                            + count,
                    String.class));
  }

  static OperatorRun<Object, Object> pairs(Duration within) throws Exception {
    return run(
        minutes ->
            minutes
                .join(minutes, Duration.ZERO, within)
                .mapAll("op", (one, other) -> one + "+" + other.orElse(-1L), String.class));
  }

  static OperatorRun<Object, Object> pairs(Windows windows) throws Exception {
    return run(
        minutes ->
            minutes.join(minutes, windows).map("op", (one, two) -> one + "+" + two, String.class));
  }

  /** Wraps a record of either stream of a join, as the edge into the join does. */
  static Object sided(Long first, Long second) throws ReflectiveOperationException {
    Constructor<?> wrap = Class.forName("io.cairn.api.Sided").getDeclaredConstructors()[0];
    wrap.setAccessible(true);
    return wrap.newInstance(first, second);
  }

  /** Writes the golden states into a directory. */
  public static void main(String[] arguments) throws Exception {
    Path to = Path.of(arguments[0]);
    Duration hour = Duration.ofHours(1);
    save(previous(Ttl.of(hour)), to.resolve("ttl"), 610L);
    save(unique(hour), to.resolve("deduplicate"), 610L);
    save(counts(Windows.tumbling(hour)), to.resolve("tumbling"), 605L, 610L);
    Long[] many = new Long[20];
    Arrays.setAll(many, index -> 600L + index);
    save(counts(Windows.sliding(hour, Duration.ofMinutes(1))), to.resolve("tree"), (Object[]) many);
    save(pairs(hour), to.resolve("interval-join"), sided(610L, null));
    save(pairs(Windows.tumbling(hour)), to.resolve("window-join"), sided(610L, null));
  }

  private static void save(OperatorRun<Object, Object> run, Path to, Object... records)
      throws Exception {
    try (run) {
      run.timeReaches(at(600));
      run.process(records);
      run.timeReaches(at(620));
      run.save(to);
    }
  }
}
