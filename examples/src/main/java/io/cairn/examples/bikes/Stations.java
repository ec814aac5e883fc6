package io.cairn.examples.bikes;

import io.cairn.api.Aggregates;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.Timer;
import io.cairn.api.Window;
import io.cairn.api.Windows;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.formats.Csv;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;

/**
 * Watches the stations of a bike-share system: how many trips begin at each in each hour, and which
 * ones have been silent for so long that a dock may be broken. Both by the time of the trips, so a
 * year can be read in a minute.
 *
 * <p>Arguments: {@code input}, a table with the columns of {@link Trip}, about in the order of
 * {@code started}; {@code output}, a directory for tables of {@link Departures}; {@code alerts},
 * one for lines.
 */
public final class Stations implements Job {
  private static final Duration SILENCE = Duration.ofHours(2);

  /** Somebody takes a bike. */
  public record Trip(Instant started, String station) {}

  /** What a station has in an hour that begins then. */
  public record Departures(String station, Instant hour, long trips) {
    static Departures of(String station, Window hour, long trips) {
      return new Departures(station, hour.start(), trips);
    }
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI input = arguments.location("input");
    URI output = arguments.location("output");
    URI alerts = arguments.location("alerts");
    Stream<Trip> trips =
        job.source(
                "trips",
                2,
                () -> FileSource.records(input, Csv.of(Trip.class)).build(),
                Serializers.records(Trip.class))
            .withWatermarks(Trip::started, Duration.ofMinutes(1));
    hourly(trips)
        .sink("departures", 2, () -> new TransactionalFileSink<>(output, Csv.of(Departures.class)));
    trips
        .keyBy(Trip::station, Serializers.string())
        .process("silence", 2, Silence::new, Serializers.string())
        .sink("alerts", 2, () -> new TransactionalFileSink<>(alerts, line -> line));
  }

  static Stream<Departures> hourly(Stream<Trip> trips) {
    return trips
        .keyBy(Trip::station, Serializers.string())
        .window(Windows.tumbling(Duration.ofHours(1)))
        .aggregate(
            "hourly", 2, Aggregates.count(), Departures::of, Serializers.records(Departures.class));
  }

  /** Says once that a station is silent, until it has a trip again. */
  static final class Silence implements KeyedOperator<String, Trip, String> {
    @SuppressWarnings("NullAway.Init") // set by open, before all else
    private Timer silence;

    @Override
    public void open(KeyedContext context) {
      silence = context.eventTimer("silence");
    }

    @Override
    public void process(String station, Trip trip, Output<String> out) {
      long alarm = trip.started().plus(SILENCE).toEpochMilli();
      silence.set(Math.max(alarm, silence.atMillis().orElse(alarm)));
    }

    @Override
    public void onTimer(String station, String timer, long atMillis, Output<String> out)
        throws Exception {
      out.emit(station + " is silent since " + Instant.ofEpochMilli(atMillis).minus(SILENCE));
    }
  }
}
