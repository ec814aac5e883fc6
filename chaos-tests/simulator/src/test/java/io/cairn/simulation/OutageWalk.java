package io.cairn.simulation;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.Watermarks;
import io.cairn.api.Windows;
import io.cairn.simulation.WindowWalk.Click;
import io.cairn.simulation.WindowWalk.Visit;
import io.cairn.testing.ListSink;
import io.cairn.testing.SteppedJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The window walk with a running clock: a {@link LiveTopic} goes into windows while splits cannot
 * be reached, tasks stall, and the job fails and is rescaled. It checks three things.
 *
 * <ul>
 *   <li>A record within its allowed delay is never late because of something that Cairn or the
 *       network did.
 *   <li>When the faults are over, idle splits hold no window back, however old their records are.
 *   <li>Each window is emitted once, and each record is in its window.
 * </ul>
 */
public final class OutageWalk {
  private static final long START = 1_800_000_000_000L;
  private static final long CALM_FROM = START + 120_000;
  private static final long END = CALM_FROM + 90_000;
  private static final int LONGEST_FAULT_MILLIS = 30_000;
  private static final long WINDOW_MILLIS = 1_000;

  /** Tasks take their turns at random, about a second apart, and a proof passes up to three. */
  private static final long LONGEST_LAG_MILLIS = 30_000;

  /** Four instances of the source, and three of each operator. */
  private static final int MOST_CHAINS = 12;

  private static final SideOutput<Click> LATE =
      new SideOutput<>("late", Serializers.records(Click.class));

  private final Random random;
  private final LiveTopic topic;
  private final Watermarks watermarks;
  private final long[] stalledUntil = new long[MOST_CHAINS];
  private final List<Visit> visits = new ArrayList<>();
  private final List<Click> late = new ArrayList<>();
  private SteppedJob job;

  private OutageWalk(long seed) {
    this.random = new Random(new Random(seed).nextLong());
    this.topic = new LiveTopic(random, () -> job.nowMillis(), START, CALM_FROM, END);
    Watermarks processingTime =
        Watermarks.boundedOutOfOrderness(Duration.ofMillis(LiveTopic.DELAY_MILLIS))
            .idleTimeout(Duration.ofMillis(1 + random.nextInt(5_000)));
    this.watermarks = random.nextBoolean() ? processingTime.followClockWhenIdle() : processingTime;
  }

  /** What went wrong with the first such seed; null: nothing. */
  static String firstFailure(long from, long count) {
    return LongStream.range(from, from + count)
        .parallel()
        .mapToObj(OutageWalk::failure)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static String failure(long seed) {
    try {
      new OutageWalk(seed).run();
      return null;
    } catch (Exception | AssertionError e) {
      return seed + " (with outages): " + e;
    }
  }

  /** A planted bug calls this instead of {@code WatermarkCombiner.isProven}. */
  public static boolean always(Object combiner, long atMillis) {
    return true;
  }

  private void run() throws Exception {
    try (SteppedJob started = SteppedJob.start(definition())) {
      job = started;
      job.startClock(START);
      while (job.nowMillis() < END) {
        if (job.nowMillis() < CALM_FROM) {
          fault();
        }
        job.work(random, chain -> job.nowMillis() < stalledUntil[chain]);
      }
      Violation.unless(late.isEmpty(), "%d punctual records are late: %s", late.size(), late);
      checkEmitted(topic.eventTimeAt(END - LONGEST_LAG_MILLIS), "is held back");
      topic.close();
      job.end();
    }
    checkEmitted(Long.MAX_VALUE, "is in no window");
  }

  private void fault() throws Exception {
    long until = job.nowMillis() + random.nextInt(LONGEST_FAULT_MILLIS);
    switch (random.nextInt(100)) {
      case 0 -> job.fail();
      case 1 -> job.goOn(definition());
      case 2, 3, 4 -> job.checkpoint(random);
      case 5, 6, 7 -> topic.cutOff(random.nextInt(LiveTopic.SPLITS), until);
      case 8 -> {
        for (int split = 0; split < LiveTopic.SPLITS; split++) {
          topic.cutOff(split, until);
        }
      }
      case 9, 10, 11, 12, 13 ->
          stalledUntil[random.nextInt(1 + random.nextInt(MOST_CHAINS))] = until;
      default -> {}
    }
  }

  /** All records that happened before a time have been emitted, and nothing has been twice. */
  private void checkEmitted(long before, String otherwise) {
    Set<List<Long>> windows = new HashSet<>();
    Set<Long> emitted = new HashSet<>();
    for (Visit visit : visits) {
      Violation.unless(windows.add(List.of(visit.key(), visit.start())), "twice: %s", visit);
      for (long number : visit.numbers()) {
        Click click = topic.all().get((int) number);
        boolean belongs = click.at() >= visit.start() && click.at() < visit.end();
        Violation.unless(emitted.add(number) && belongs, "%s is wrong in %s", click, visit);
      }
    }
    for (Click click : topic.all()) {
      Violation.unless(
          click.at() >= before || emitted.contains(click.number()), "%s %s", click, otherwise);
    }
  }

  private JobDefinition definition() {
    int sources = 1 + random.nextInt(LiveTopic.SPLITS);
    int between = random.nextInt(4);
    int counters = 1 + random.nextInt(3);
    return JobDefinition.of(
        (builder, arguments) -> {
          Stream<Click> clicks =
              builder
                  .source("clicks", sources, topic::reader, Serializers.records(Click.class))
                  .withWatermarksMillis(Click::at, watermarks);
          if (between > 0) {
            clicks =
                clicks
                    .<Click>process(
                        "between",
                        between,
                        () -> (click, out) -> out.emit(click),
                        Serializers.records(Click.class))
                    .withTimestampsMillis(Click::at);
          }
          Stream<Visit> found = windows(clicks, counters);
          found.rebalance().sink("found", 1, () -> new ListSink<>(visits));
          found.side(LATE).rebalance().sink("late", 1, () -> new ListSink<>(late));
        },
        JobArguments.none());
  }

  private static Stream<Visit> windows(Stream<Click> clicks, int parallelism) {
    return clicks
        .keyBy(Click::key, Serializers.longs())
        .window(Windows.tumbling(Duration.ofMillis(WINDOW_MILLIS)))
        .lateTo(LATE)
        .aggregate(
            "visits",
            parallelism,
            new WindowWalk.Numbers(),
            (key, window, numbers) ->
                new Visit(key, window.start().toEpochMilli(), window.end().toEpochMilli(), numbers),
            Serializers.records(Visit.class));
  }
}
