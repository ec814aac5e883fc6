package io.cairn.testing;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.Aggregate;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
import io.cairn.api.Windows;
import io.cairn.api.generator.GeneratorSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A record that is larger than a buffer comes in pieces. */
@Tag("slow")
class LargeRecordsTest {
  private static final int RECORDS = 24;

  private static String text(long number) {
    return Long.toString(number % 10).repeat((int) (1 + number * 150_000));
  }

  private static JobDefinition job(List<Long> lengths) {
    return JobDefinition.of(
        (builder, arguments) -> {
          builder
              .source(
                  "texts",
                  2,
                  () -> new GeneratorSource<>(LargeRecordsTest::text, RECORDS, 0),
                  string())
              .rebalance()
              .process("length", 2, () -> (text, out) -> out.emit((long) text.length()), longs())
              .rebalance()
              .sink("lengths", 1, () -> new ListSink<>(lengths));
          builder.keepParallelism("lengths");
        },
        JobArguments.none());
  }

  @Test
  void barriersAndFailuresComeBetweenThePieces() throws Exception {
    List<Long> expected =
        IntStream.range(0, RECORDS).mapToObj(number -> (long) text(number).length()).toList();
    for (long seed = 1; seed <= 3; seed++) {
      List<Long> lengths = new ArrayList<>();
      Random random = new Random(seed);
      try (SteppedJob job = SteppedJob.start(job(lengths))) {
        for (int step = 0; step < 4; step++) {
          job.work(random);
          job.checkpoint(random);
          job.work(random);
          job.fail();
        }
        job.end();
      }
      assertEquals(expected, lengths.stream().sorted().toList(), "seed " + seed);
    }
  }

  /** Keeps the texts whole. */
  private static final class Joined implements Aggregate<String, String, String> {
    @Override
    public String begin() {
      return "";
    }

    @Override
    public String add(String known, String text) {
      return known + text;
    }

    @Override
    public String merge(String one, String other) {
      return one + other;
    }

    @Override
    public String result(String known) {
      return known;
    }

    @Override
    public Serializer<String> serializer() {
      return string();
    }
  }

  @Test
  void aWindowEmitsItsWholeGroup() throws Exception {
    try (var run =
        StreamRun.of(
            string(),
            texts ->
                texts
                    .withWatermarksMillis(text -> 0, Duration.ZERO)
                    .keyBy(text -> "all", string())
                    .window(Windows.tumbling(Duration.ofHours(1)))
                    .aggregate("joined", 1, new Joined(), (key, window, all) -> all, string())
                    .keyBy(all -> all, string())
                    .process("length", 2, Length::new, longs()))) {
      run.process(text(5), text(6), text(7));
      run.endOfInput();
      assertEquals(List.of(3L + 18 * 150_000), run.emitted());
    }
  }

  private static final class Length implements KeyedOperator<String, String, Long> {
    @Override
    public void open(KeyedContext context) {}

    @Override
    public void process(String key, String text, Output<Long> out) throws Exception {
      out.emit((long) text.length());
    }
  }

  @Test
  void whatIsTooLargeEvenSoSaysWhatToDo() throws Exception {
    try (var run =
        StreamRun.of(
            string(),
            texts -> texts.process("much", 1, () -> (t, out) -> out.emit(t.repeat(7)), string()))) {
      var refused =
          assertThrows(
              IllegalArgumentException.class, () -> run.process("0123456789".repeat(1_000_000)));
      assertEquals(
          "a record has 70,000,004 bytes, more than 67,108,864: split it into smaller records",
          refused.getMessage());
    }
  }
}
