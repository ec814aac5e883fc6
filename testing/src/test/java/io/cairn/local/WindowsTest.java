package io.cairn.local;

import static io.cairn.api.Aggregates.average;
import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Serializers.string;
import static io.cairn.api.Windows.session;
import static io.cairn.api.Windows.sliding;
import static io.cairn.api.Windows.tumbling;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.Operator;
import io.cairn.api.Stream;
import io.cairn.api.Window;
import io.cairn.api.generator.GeneratorSource;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole jobs, from a source that is out of order to the end of time. */
@Tag("slow")
class WindowsTest {
  private static final long CLICKS = 20_000;

  /** So much later than a newer one of its instance may a click come. */
  private static final long LATENESS = 50;

  private static final Queue<Object> OUT = new ConcurrentLinkedQueue<>();

  record Click(String page, Instant at) {}

  record Views(String page, Window window, long count) {}

  record Mean(String page, Window window, double millis) {}

  /** Two a millisecond, in an order of their own. */
  private static Click click(long number) {
    long at = number / 2 - number * 7 % LATENESS;
    return new Click("page-" + number % 10, Instant.ofEpochMilli(at));
  }

  private static <R> Map<String, Long> run(
      int parallelism, Function<Stream<Click>, Stream<R>> part, Function<R, String> key)
      throws Exception {
    OUT.clear();
    Job job =
        (builder, arguments) ->
            part.apply(
                    builder
                        .source(
                            "clicks",
                            2,
                            () -> new GeneratorSource<Click>(WindowsTest::click, CLICKS, 0),
                            records(Click.class))
                        .withWatermarks(Click::at, ofMillis(LATENESS)))
                .process(
                    "out",
                    parallelism,
                    () -> (Operator<R, Long>) (record, out) -> OUT.add(record),
                    longs());
    LocalJob.run(job, Map.of());
    Map<String, Long> found = new TreeMap<>();
    for (Object each : OUT) {
      @SuppressWarnings("unchecked")
      R result = (R) each;
      found.merge(key.apply(result), 1L, Long::sum);
    }
    return found;
  }

  /** What a plain loop counts. */
  private static Map<String, Long> expected(long size, long step) {
    Map<String, Long> counts = new TreeMap<>();
    for (long number = 0; number < CLICKS; number++) {
      Click click = click(number);
      long at = click.at().toEpochMilli();
      for (long start = Math.floorDiv(at, step) * step; start > at - size; start -= step) {
        counts.merge(click.page() + " " + start, 1L, Long::sum);
      }
    }
    Map<String, Long> lines = new TreeMap<>();
    counts.forEach((window, count) -> lines.put(window + " " + count, 1L));
    return lines;
  }

  private static String shown(Views views) {
    return views.page() + " " + views.window().start().toEpochMilli() + " " + views.count();
  }

  @Test
  void everyWindowIsEmittedOnceAndIsExact() throws Exception {
    Map<String, Long> found =
        run(
            2,
            clicks ->
                clicks
                    .keyBy(Click::page, string())
                    .window(tumbling(ofMillis(700)))
                    .aggregate("views", 2, count(), Views::new, records(Views.class)),
            WindowsTest::shown);
    assertEquals(expected(700, 700), found);
  }

  @Test
  void aRecordIsInEachWindowThatSlidesOverIt() throws Exception {
    Map<String, Long> found =
        run(
            2,
            clicks ->
                clicks
                    .keyBy(Click::page, string())
                    .window(sliding(ofMillis(600), ofMillis(400)))
                    .aggregate("views", 2, count(), Views::new, records(Views.class)),
            WindowsTest::shown);
    assertEquals(expected(600, 400), found);
  }

  @Test
  void aSessionEndsWithASilence() throws Exception {
    Map<String, Long> found =
        run(
            1,
            clicks ->
                clicks
                    .keyBy(Click::page, string())
                    .window(session(ofMillis(500)))
                    .aggregate("visits", 1, average(c -> 2), Mean::new, records(Mean.class)),
            mean -> mean.page() + " " + mean.millis());
    assertEquals(10, found.size());
    found.forEach((page, times) -> assertEquals(1, times, page));
  }

  @Test
  void byTheClockNothingIsLost() throws Exception {
    Map<String, Long> totals = new TreeMap<>();
    run(
        2,
        clicks ->
            clicks
                .keyBy(Click::page, string())
                .window(tumbling(ofMillis(20)).processingTime())
                .aggregate("views", 2, count(), Views::new, records(Views.class)),
        views -> {
          totals.merge(views.page(), views.count(), Long::sum);
          return "";
        });
    assertEquals(10, totals.size());
    totals.forEach((page, total) -> assertEquals(CLICKS / 10, total, page));
  }

  @Test
  void whatIsMissingIsSaidAtOnce() {
    JobBuilder builder = new JobBuilder();
    Stream<Click> clicks =
        builder.source(
            "clicks",
            1,
            () -> new GeneratorSource<Click>(WindowsTest::click, 1, 0),
            records(Click.class));
    assertThrows(
        JobDefinitionException.class,
        () -> clicks.keyBy(Click::page, string()).window(tumbling(ofMillis(1))));
    var unused = clicks.withWatermarks(Click::at, ofMillis(1));
    assertThrows(JobDefinitionException.class, () -> clicks.withWatermarks(Click::at, ofMillis(1)));
    JobDefinition job =
        JobDefinition.of(
            (other, arguments) ->
                other
                    .source(
                        "clicks",
                        1,
                        () -> new GeneratorSource<Click>(WindowsTest::click, 1, 0),
                        records(Click.class))
                    .process("out", 1, () -> (record, out) -> {}, longs()),
            JobArguments.none());
    assertTrue(job.plan().nodes().get(0).traits().time().isEmpty());
  }
}
