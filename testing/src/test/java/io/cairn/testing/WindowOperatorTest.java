package io.cairn.testing;

import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Aggregates.top;
import static io.cairn.api.Serializers.integers;
import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.string;
import static java.time.Duration.ofMillis;
import static java.util.Comparator.reverseOrder;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.OperatorCode;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.Window;
import io.cairn.api.WindowedStream;
import io.cairn.api.Windows;
import io.cairn.api.generator.GeneratorSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A record is its own time, and its last digit the key. */
class WindowOperatorTest {
  private static final SideOutput<Long> LATE = new SideOutput<>("late", longs());

  private static long key(long record) {
    return record % 10;
  }

  private static String shown(long key, Window window, Object value) {
    long start = window.start().toEpochMilli();
    return key + ": " + start + "-" + window.end().toEpochMilli() + " " + value;
  }

  private static OperatorRun<Long, String> run(Function<Stream<Long>, Stream<String>> part)
      throws Exception {
    JobDefinition job =
        JobDefinition.of(
            (builder, arguments) -> {
              Stream<Long> numbers =
                  builder.source(
                      "numbers", 1, () -> new GeneratorSource<Long>(n -> n, 1, 0), longs());
              var unused = part.apply(numbers.withWatermarksMillis(number -> number, ofMillis(0)));
            },
            JobArguments.none());
    @SuppressWarnings("unchecked") // as it was defined above
    var code = (OperatorCode.OfKeyed<Long, Long, String>) job.code(1);
    return OperatorRun.ofKeyed(code.code(), WindowOperatorTest::key, longs());
  }

  private static OperatorRun<Long, String> counts(
      Windows windows, UnaryOperator<WindowedStream<Long, Long>> more) throws Exception {
    return run(
        numbers ->
            more.apply(numbers.keyBy(WindowOperatorTest::key, longs()).window(windows))
                .aggregate("counts", 1, count(), WindowOperatorTest::shown, string()));
  }

  @Test
  void whatComesTooLateForAllItsWindowsGoesToTheSide() throws Exception {
    try (var run = counts(Windows.tumbling(ofMillis(100)), windows -> windows.lateTo(LATE))) {
      run.process(101L, 151L);
      run.timeReaches(199);
      run.process(111L);
      assertEquals(List.of(), run.emitted());
      run.timeReaches(200);
      run.process(121L, 201L);
      run.fail(); // there was no checkpoint
      run.process(101L);
      run.timeReaches(200);
      run.process(121L, 201L);
      assertEquals(List.of("1: 100-200 1"), run.emitted());
      assertEquals(List.of(121L), run.emitted(LATE));
    }
  }

  @Test
  void aWindowMayTakeLateRecordsForAWhile() throws Exception {
    try (var run =
        counts(
            Windows.sliding(ofMillis(200), ofMillis(100)),
            windows -> windows.allowedLateness(ofMillis(50)).lateTo(LATE))) {
      run.process(101L);
      run.timeReaches(210);
      run.process(111L); // the window from 0 on has ended
      assertEquals(List.of("1: 0-200 1", "1: 0-200 2"), run.emitted());
      run.timeReaches(260);
      run.process(121L); // and takes no more
      run.timeReaches(Long.MAX_VALUE);
      assertEquals(List.of("1: 0-200 1", "1: 0-200 2", "1: 100-300 3"), run.emitted());
      assertEquals(List.of(), run.emitted(LATE));
    }
  }

  @Test
  void resultsMayComeEarly() throws Exception {
    try (var run = counts(Windows.tumbling(ofMillis(100)), w -> w.early(ofMillis(1_000)))) {
      run.process(101L, 111L);
      run.advanceTo(999);
      assertEquals(List.of(), run.emitted());
      run.advanceTo(1_000);
      run.advanceTo(5_000);
      assertEquals(List.of("1: 100-200 2"), run.emitted(), "once, as nothing has come since");
      run.process(121L);
      run.timeReaches(200);
      assertEquals(List.of("1: 100-200 2", "1: 100-200 3"), run.emitted());
    }
  }

  @Test
  void aRecordJoinsTwoSessions() throws Exception {
    try (var run = counts(Windows.session(ofMillis(100)), windows -> windows)) {
      run.process(101L, 251L, 181L, 511L);
      run.timeReaches(350);
      assertEquals(List.of(), run.emitted());
      run.timeReaches(Long.MAX_VALUE);
      assertEquals(List.of("1: 101-351 3", "1: 511-611 1"), run.emitted());
    }
  }

  @Test
  void theGreatestOfAWindow() throws Exception {
    try (var run =
        run(
            numbers ->
                numbers
                    .keyBy(WindowOperatorTest::key, longs())
                    .window(Windows.tumbling(ofMillis(100)))
                    .aggregate(
                        "top",
                        1,
                        top(2, reverseOrder(), longs()),
                        (k, w, all) -> "" + all,
                        string()))) {
      run.process(11L, 91L, 21L, 81L);
      run.timeReaches(100);
      assertEquals(List.of("[91, 81]"), run.emitted());
    }
  }

  @Test
  void failuresAndRescalesChangeNothing() throws Exception {
    long first = Long.getLong("cairn.firstSeed", 1);
    for (long seed = first; seed < first + (Boolean.getBoolean("cairn.full") ? 20 : 1); seed++) {
      Random random = new Random(seed);
      TreeMap<String, Long> expected = new TreeMap<>();
      List<Long> since = new ArrayList<>();
      try (var run = counts(Windows.sliding(ofMillis(300), ofMillis(100)), windows -> windows)) {
        long time = 0;
        for (int step = 0; step < 400; step++) {
          long record = time + random.nextInt(500);
          run.process(record);
          since.add(record);
          for (long end = record / 100 * 100 + 100; end <= record / 100 * 100 + 300; end += 100) {
            expected.merge(key(record) + ": " + (end - 300) + "-" + end, 1L, Long::sum);
          }
          if (random.nextInt(40) == 0) {
            run.rescale(1 + random.nextInt(3));
            since.clear();
          } else if (random.nextInt(40) == 0) {
            run.fail();
            run.process(since.toArray(new Long[0]));
            run.timeReaches(time); // said again behind the records
          } else if (random.nextInt(5) == 0) {
            time += random.nextInt(60);
            run.timeReaches(time);
          }
        }
        run.timeReaches(Long.MAX_VALUE);
        TreeMap<String, Long> found = new TreeMap<>();
        for (String each : run.emitted()) {
          int value = each.lastIndexOf(' ');
          found.merge(
              each.substring(0, value), Long.parseLong(each.substring(value + 1)), Long::sum);
        }
        assertEquals(expected, found, "seed " + seed);
        assertEquals(expected.size(), run.emitted().size(), "each once");
      }
    }
  }

  @Test
  void anAggregateOfOnesOwnType() {
    assertEquals("list(int)", top(1, reverseOrder(), integers()).serializer().schema());
  }
}
