package io.cairn.testing;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Serializers.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.Aggregates;
import io.cairn.api.BadRecordException;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.Windows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What the output of a source does with records that cannot enter the job. */
class BadSourceRecordsTest {
  record Trip(String station, Instant at, List<String> tags) {
    Trip(String station, Instant at) {
      this(station, at, List.of());
    }
  }

  private static final Trip GOOD = new Trip("park", Instant.ofEpochSecond(10));

  private final List<String> refused = new ArrayList<>();

  /** Emits one record in each poll, and goes on after a bad one. */
  private final class Skipping implements Source<Trip> {
    private final Iterator<Trip> trips;

    Skipping(Trip... trips) {
      this.trips = Arrays.asList(trips).iterator();
    }

    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Trip> out) throws Exception {
      try {
        out.emit(trips.next());
      } catch (BadRecordException e) {
        refused.add(e.getMessage());
      }
      return trips.hasNext() ? Poll.more() : Poll.end();
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }

  private void run(Consumer<Stream<Trip>> rest, Trip... trips) throws Exception {
    JobDefinition definition =
        JobDefinition.of(
            (builder, arguments) ->
                rest.accept(
                    builder
                        .source("trips", 1, () -> new Skipping(trips), records(Trip.class))
                        .withWatermarks(Trip::at, Duration.ZERO)),
            JobArguments.none());
    try (SteppedJob job = SteppedJob.start(definition)) {
      job.end();
    }
  }

  @Test
  void aBadRecordIsRefusedByItsReasonAndLeavesNoTrace() throws Exception {
    List<Long> counts = new ArrayList<>();
    run(
        trips ->
            trips
                .keyBy(Trip::station, string())
                .window(Windows.tumbling(Duration.ofHours(1)))
                .aggregate("hourly", 2, Aggregates.count(), (key, window, n) -> n, longs())
                .sink("out", 1, () -> new ListSink<>(counts)),
        GOOD,
        null,
        new Trip("park", null),
        new Trip("park", Instant.MAX),
        new Trip("park", Instant.ofEpochMilli(Long.MAX_VALUE)),
        new Trip("park", Instant.ofEpochSecond(1_000_000), Arrays.asList("a", null)),
        GOOD);
    assertEquals(List.of(2L), counts);
    assertEquals(
        List.of(
            "the record is null",
            "the record has no timestamp: the timestamp function gave null",
            "the record has no usable timestamp: the timestamp function threw ArithmeticException",
            "the record's timestamp is more than 2^62 ms away from 1970",
            "the record cannot be serialized: a list, set or map in the record contains null;"
                + " leave that element out"),
        refused);
  }

  @Test
  void whatAChainedOperatorThrowsIsNeverABadRecordOfTheSource() {
    assertThrows(
        BadRecordException.class,
        () ->
            run(
                trips ->
                    trips.<Long>process(
                        "check",
                        1,
                        () ->
                            (trip, out) -> {
                              throw new BadRecordException("of the operator");
                            },
                        longs()),
                GOOD));
    assertEquals(List.of(), refused);
  }

  @Test
  void neitherIsWhatAKeySelectorThrows() {
    assertThrows(
        IllegalStateException.class,
        () ->
            run(
                trips ->
                    trips
                        .<String>keyBy(
                            trip -> {
                              throw new BadRecordException("of the selector");
                            },
                            string())
                        .window(Windows.tumbling(Duration.ofHours(1)))
                        .aggregate("hourly", 2, Aggregates.count(), (key, window, n) -> n, longs()),
                GOOD));
    assertEquals(List.of(), refused);
  }
}
