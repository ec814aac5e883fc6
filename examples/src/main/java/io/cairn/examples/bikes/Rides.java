package io.cairn.examples.bikes;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.examples.bikes.Stations.Trip;
import io.cairn.formats.Csv;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;

/**
 * Puts each trip of a bike-share system together with the weather that it had: what was last
 * measured when it began.
 *
 * <p>Arguments: {@code trips} and {@code weather}, tables with the columns of {@link Trip} and
 * {@link Weather}, about in the order of time; {@code output}, a directory for tables of {@link
 * Ride}.
 */
public final class Rides implements Job {

  /** What was measured. */
  public record Weather(Instant at, double celsius, double rain) {}

  /** A trip and its weather. */
  public record Ride(Instant started, String station, double celsius, double rain) {
    static Ride of(Trip trip, Weather weather) {
      return new Ride(trip.started(), trip.station(), weather.celsius(), weather.rain());
    }
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    Stream<Trip> trips = table(job, "trips", arguments, Trip.class);
    Stream<Weather> weather = table(job, "weather", arguments, Weather.class);
    rides(trips.withWatermarks(Trip::started, Duration.ofMinutes(1)), weather)
        .sink("rides", 1, () -> new TransactionalFileSink<>(output, Csv.of(Ride.class)));
  }

  private static <T extends Record> Stream<T> table(
      JobBuilder job, String name, JobArguments arguments, Class<T> type) {
    URI file = arguments.location(name);
    return job.source(
        name, 1, () -> FileSource.records(file, Csv.of(type)).build(), Serializers.records(type));
  }

  static Stream<Ride> rides(Stream<Trip> trips, Stream<Weather> weather) {
    return trips
        .asOf(weather.withWatermarks(Weather::at, Duration.ZERO))
        .map("with-weather", 1, Ride::of, Serializers.records(Ride.class));
  }
}
