package io.cairn.testing;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Aggregates;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedStream;
import io.cairn.api.Output;
import io.cairn.api.Stream;
import io.cairn.api.Timers;
import io.cairn.api.Windows;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Results that do not hold their timestamp still reach the right window. */
class InheritedTimestampsTest {
  /** The input is a list of seconds since 1970, and each number is its own timestamp. */
  private static Stream<Long> timed(Stream<Long> seconds) {
    return seconds.withWatermarks(Instant::ofEpochSecond, ofSeconds(5));
  }

  private static <T> KeyedStream<Integer, T> oneKey(Stream<T> records) {
    return records.keyBy(record -> 0, Integer.class);
  }

  /** Returns "START=COUNT" for each window of ten seconds behind the given pipeline. */
  private static <T> List<String> windowsBehind(
      Function<Stream<Long>, Stream<T>> pipeline, Long... seconds) throws Exception {
    try (var run =
        StreamRun.of(
            Long.class,
            input ->
                oneKey(pipeline.apply(input))
                    .window(Windows.tumbling(ofSeconds(10)))
                    .aggregate(
                        "count",
                        2,
                        Aggregates.count(),
                        (key, window, count) -> window.start().getEpochSecond() + "=" + count,
                        String.class))) {
      run.checkpoint();
      run.process(seconds);
      run.fail();
      run.endOfInput();
      return run.emitted();
    }
  }

  @Test
  void resultsOfStepsInheritTheTimestamp() throws Exception {
    assertEquals(
        List.of("0=4", "10=2"),
        windowsBehind(
            input ->
                timed(input)
                    .filter(second -> second != 3)
                    .map(second -> "x", String.class)
                    .flatMap(
                        (text, out) -> {
                          out.emit(1);
                          out.emit(2);
                        },
                        Integer.class),
            1L,
            3L,
            11L,
            9L));
  }

  @Test
  void resultsOfOperatorsInheritItOverChannelsAndInChains() throws Exception {
    assertEquals(
        List.of("0=2", "10=1"),
        windowsBehind(
            input ->
                oneKey(
                        timed(input)
                            .<String>process(
                                "one", 2, () -> (n, out) -> out.emit("x"), String.class)
                            .<String>process(
                                "two", 2, () -> (x, out) -> out.emit("y"), String.class))
                    .reduce("last", (before, next) -> next),
            1L,
            11L,
            9L));
  }

  @Test
  void watermarksMayBeAssignedBehindSteps() throws Exception {
    try (var run =
        StreamRun.of(
            String.class,
            lines ->
                oneKey(
                        lines
                            .map(Long::parseLong, Long.class)
                            .withWatermarks(Instant::ofEpochSecond, ZERO))
                    .window(Windows.tumbling(ofSeconds(10)))
                    .reduce("sum", Long::sum))) {
      run.process("1", "2");
      assertEquals(List.of(), run.emitted());
      run.process("12");

      assertEquals(List.of(3L), run.emitted());
    }
  }

  @Test
  void eachBranchOfAUnionKeepsItsOwnTimestamps() throws Exception {
    assertEquals(
        List.of("0=1", "20=1"),
        windowsBehind(
            input -> {
              Stream<Long> seconds =
                  timed(input).process("same", () -> (n, out) -> out.emit(n), Long.class);
              return seconds
                  .withTimestamps(second -> Instant.ofEpochSecond(second + 20))
                  .map(second -> "later", String.class)
                  .union(seconds.map(second -> "now", String.class));
            },
            1L));
  }

  @Test
  void theResultOfAWindowBelongsToTheLargerWindowThatContainsIt() throws Exception {
    assertEquals(
        List.of("0=2", "10=1"),
        windowsBehind(
            input ->
                oneKey(timed(input))
                    .window(Windows.tumbling(ofSeconds(5)))
                    .reduce("sum", Long::sum),
            1L,
            2L,
            9L,
            10L));
  }

  @Test
  void theResultOfAnIntervalJoinHasTheLaterTimestamp() throws Exception {
    assertEquals(
        List.of("10=2"),
        windowsBehind(
            input -> {
              Stream<Long> seconds = timed(input);
              return oneKey(seconds.filter(n -> n % 2 == 0).map(n -> "even", String.class))
                  .join(oneKey(seconds.filter(n -> n % 2 == 1)), ofSeconds(-3), ofSeconds(3))
                  .map("pairs", (even, odd) -> even, String.class);
            },
            11L,
            8L,
            14L));
  }

  @Test
  void theResultOfATemporalJoinHasTheTimestampOfItsRecord() throws Exception {
    assertEquals(
        List.of("0=1", "10=1"),
        windowsBehind(
            input -> {
              Stream<Long> seconds = timed(input);
              return oneKey(seconds.filter(n -> n > 1).map(n -> "order", String.class))
                  .asOf(oneKey(seconds.filter(n -> n == 1).map(n -> "rate", String.class)))
                  .map("priced", (order, rate) -> order, String.class);
            },
            1L,
            9L,
            12L,
            1L));
  }

  /** Emits a record twelve seconds after each record. */
  private static final class Echo implements KeyedOperator<Integer, Long, String> {
    private Timers timers;

    @Override
    public void open(KeyedContext context) {
      timers = context.eventTimers();
    }

    @Override
    public void process(Integer key, Long second, Output<String> out) {
      timers.set((second + 12) * 1_000);
    }

    @Override
    public void onTimer(Integer key, long atMillis, Output<String> out) throws Exception {
      out.emit("echo");
    }
  }

  @Test
  void whatATimerEmitsHasTheTimeOfTheTimer() throws Exception {
    assertEquals(
        List.of("10=1", "20=1"),
        windowsBehind(
            input -> oneKey(timed(input)).process("echo", Echo::new, String.class), 1L, 9L));
  }

  @Test
  void deduplicationGoesByInheritedTimestamps() throws Exception {
    assertEquals(
        List.of("0=1", "10=1"),
        windowsBehind(
            input ->
                oneKey(timed(input).map(n -> "same", String.class))
                    .deduplicate("once", ofSeconds(8)),
            1L,
            5L,
            12L));
  }

  @Test
  void aWindowWithoutTimestampsIsRefusedWithTheWayOut() {
    String message =
        assertThrows(JobDefinitionException.class, () -> windowsBehind(input -> input))
            .getMessage();

    assertTrue(message.contains("call withWatermarks"), message);
  }
}
