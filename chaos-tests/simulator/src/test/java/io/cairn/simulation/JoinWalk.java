package io.cairn.simulation;

import io.cairn.api.EventClock;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.testing.ListSink;
import io.cairn.testing.SteppedJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Random streams that are joined by shipped tasks, which take their turns in a random order, fail
 * and are rescaled. What comes out is held to {@link PlainJoins}.
 */
public final class JoinWalk {
  private static final int STEPS = 40;
  private static final Serializer<Thing> THINGS = Serializers.records(Thing.class);

  private final Random random;
  private final PlainJoins plain;
  private final List<Met> found = new ArrayList<>();

  /**
   * A record.
   *
   * @param number in both streams
   * @param inTime whether nobody may call it late
   */
  record Thing(long number, long key, long at, boolean inTime) {}

  /** Two records that were joined. */
  record Met(long first, long second) {
    static final long NOBODY = -1;
  }

  private JoinWalk(long seed) {
    // The first draw of Random is nearly the same for neighbouring seeds, and it chooses the join.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.plain = new PlainJoins(random);
  }

  /** What went wrong with the first such seed; null: nothing. */
  static String firstFailure(long from, long count) {
    return LongStream.range(from, from + count)
        .parallel()
        .mapToObj(JoinWalk::failure)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static String failure(long seed) {
    try {
      new JoinWalk(seed).run();
      return null;
    } catch (Exception | AssertionError e) {
      return seed + ": " + e;
    }
  }

  /** For a bug to plant: whatever a record came over, it counts as one of the first stream. */
  public static int always(Object entry) {
    return 0;
  }

  /** For another: a time that is a minute ahead. */
  public static long later(Object clock) {
    EventClock time = (EventClock) clock;
    return Math.max(time.passed(), time.passedInOther()) + 60_000;
  }

  private void run() throws Exception {
    try (SteppedJob job = SteppedJob.start(definition())) {
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(16)) {
          case 0 -> job.fail();
          case 1 -> job.goOn(definition());
          case 2, 3 -> job.checkpoint(random);
          default -> job.work(random);
        }
      }
      job.end();
    }
    plain.check(found);
  }

  private JobDefinition definition() {
    int readers = 1 + random.nextInt(3);
    return JobDefinition.of(
        (builder, arguments) -> {
          Stream<Thing> firsts = things(builder, 0);
          Stream<Thing> seconds = plain.isWithItself() ? firsts : things(builder, 1);
          var joined =
              plain.join(
                  firsts.keyBy(Thing::key, Serializers.longs()),
                  seconds.keyBy(Thing::key, Serializers.longs()));
          Serializer<Met> pairs = Serializers.records(Met.class);
          Stream<Met> met =
              plain.isAll()
                  ? joined.mapAll(
                      "met",
                      readers,
                      (one, other) ->
                          new Met(one.number(), other.map(Thing::number).orElse(Met.NOBODY)),
                      pairs)
                  : joined.map(
                      "met", readers, (one, other) -> new Met(one.number(), other.number()), pairs);
          met.rebalance().sink("found", 1, () -> new ListSink<>(found));
        },
        JobArguments.none());
  }

  private Stream<Thing> things(JobBuilder builder, int stream) {
    return builder
        .source(
            "things-" + stream,
            1 + random.nextInt(2),
            () -> new SplitsReader<>(random, plain.splits(stream)),
            THINGS)
        .withWatermarksMillis(Thing::at, Duration.ofMillis(PlainJoins.LATENESS));
  }
}
