package io.cairn.simulation;

import io.cairn.api.Aggregate;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.WindowedStream;
import io.cairn.testing.ListSink;
import io.cairn.testing.SteppedJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * A random stream into random windows, on shipped tasks that take their turns in a random order,
 * while they fail, are rescaled and get new versions. What comes out is held to {@link
 * PlainWindows}. {@link OutageWalk} does the same with input that is written while the job runs.
 */
public final class WindowWalk {
  private static final int SPLITS = 3;
  private static final int STEPS = 40;
  private static final SideOutput<Click> LATE =
      new SideOutput<>("late", Serializers.records(Click.class));

  private final Random random;
  private final PlainWindows plain;
  private final List<Visit> visits = new ArrayList<>();
  private final List<Click> late = new ArrayList<>();

  /** A record: its number in the whole input, its key, and when it happened. */
  record Click(long number, long key, long at) {}

  /** What a window was said to have. */
  record Visit(long key, long start, long end, List<Long> numbers) {}

  private WindowWalk(long seed) {
    this.random = new Random(seed);
    this.plain = PlainWindows.random(random, SPLITS);
  }

  /** What went wrong with the first such seed; null: nothing. */
  static String firstFailure(long from, long count) {
    return LongStream.range(from, from + count)
        .parallel()
        .mapToObj(WindowWalk::failure)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static String failure(long seed) {
    try {
      new WindowWalk(seed).run();
      return null;
    } catch (Exception | AssertionError e) {
      return seed + ": " + e;
    }
  }

  /** For a bug to plant: no window is ever over. */
  public static long never(Object operator, long start, long end) {
    return Long.MAX_VALUE;
  }

  private void run() throws Exception {
    try (SteppedJob job = SteppedJob.start(definition(0))) {
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(16)) {
          case 0 -> job.fail();
          case 1 -> job.goOn(definition(step));
          case 2, 3 -> job.checkpoint(random);
          default -> job.work(random);
        }
      }
      job.end();
    }
    plain.check(visits, late);
  }

  private JobDefinition definition(int version) {
    int sources = 1 + random.nextInt(SPLITS);
    int counters = 1 + random.nextInt(3);
    return JobDefinition.of(
        (builder, arguments) -> {
          Stream<Click> clicks =
              builder
                  .source(
                      "clicks",
                      sources,
                      () -> new SplitsReader<>(random, plain.splits()),
                      Serializers.records(Click.class))
                  .withWatermarksMillis(Click::at, Duration.ofMillis(PlainWindows.LATENESS));
          if (version % 2 == 1) { // an operator that the other versions do not have
            clicks =
                clicks
                    .process(
                        "more", 2, () -> (c, out) -> out.emit(c), Serializers.records(Click.class))
                    .withTimestampsMillis(Click::at);
          }
          WindowedStream<Long, Click> windows =
              clicks.keyBy(Click::key, Serializers.longs()).window(plain.windows()).lateTo(LATE);
          Stream<Visit> found =
              windows
                  .allowedLateness(Duration.ofMillis(plain.lateForMillis()))
                  .aggregate(
                      "visits",
                      counters,
                      new Numbers(),
                      (key, window, numbers) ->
                          new Visit(
                              key,
                              window.start().toEpochMilli(),
                              window.end().toEpochMilli(),
                              numbers),
                      Serializers.records(Visit.class));
          found.rebalance().sink("found", 1, () -> new ListSink<>(visits));
          found.side(LATE).rebalance().sink("late", 1, () -> new ListSink<>(late));
        },
        JobArguments.none());
  }

  /** Keeps which records there were, instead of how many. */
  static final class Numbers implements Aggregate<Click, List<Long>, List<Long>> {
    @Override
    public List<Long> begin() {
      return List.of();
    }

    @Override
    public List<Long> add(List<Long> known, Click click) {
      return merge(known, List.of(click.number()));
    }

    @Override
    public List<Long> merge(List<Long> one, List<Long> other) {
      List<Long> all = new ArrayList<>(one);
      all.addAll(other);
      return all;
    }

    @Override
    public List<Long> result(List<Long> known) {
      return known;
    }

    @Override
    public Serializer<List<Long>> serializer() {
      return Serializers.listOf(Serializers.longs());
    }
  }
}
