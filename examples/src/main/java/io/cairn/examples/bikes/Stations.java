package io.cairn.examples.bikes;

import io.cairn.api.Aggregates;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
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
 * An example of tumbling windows and event-time timers. The job counts the trips that begin at each
 * station of a bike-share system in each hour. It also reports each station that has had no trip
 * for so long that a dock may be broken. Both use event time, so the trips of a year can be
 * processed in a minute.
 *
 * <p>The argument {@code input} is a CSV file with the columns of {@link Trip}, roughly in the
 * order of {@code started}. The argument {@code output} is a directory for CSV files of {@link
 * Departures}, and {@code alerts} is a directory for the reports.
 */
public final class Stations implements Job {
  private static final Duration SILENCE = Duration.ofHours(2);

  /** The start of a trip at a station. */
  public record Trip(Instant started, String station) {}

  /** The number of trips that began at a station in the hour that starts at {@code hour}. */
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
        job.parallelism(2)
            .source("trips", FileSource.records(input, Csv.of(Trip.class)))
            .withWatermarks(Trip::started, Duration.ofMinutes(1));
    hourly(trips)
        .sink("departures", () -> new TransactionalFileSink<>(output, Csv.of(Departures.class)));
    trips
        .keyBy(Trip::station, String.class)
        .process("silence", Silence::new, String.class)
        .sink("alerts", () -> new TransactionalFileSink<>(alerts, line -> line));
  }

  static Stream<Departures> hourly(Stream<Trip> trips) {
    return trips
        .keyBy(Trip::station, String.class)
        .window(Windows.tumbling(Duration.ofHours(1)))
        .aggregate("hourly", Aggregates.count(), Departures::of, Departures.class);
  }

  /**
   * Reports a station once when it has had no trip for two hours. A new trip sets the timer again.
   */
  static final class Silence implements KeyedOperator<String, Trip, String> {
    @SuppressWarnings("NullAway.Init") // open sets it before any other call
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
