package io.cairn.examples.bikes;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Stream;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.examples.bikes.Stations.Trip;
import io.cairn.formats.Csv;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;

/**
 * An example of a temporal join. The job joins each trip of a bike-share system with the weather
 * that was last measured before the trip began.
 *
 * <p>The arguments {@code trips} and {@code weather} are CSV files with the columns of {@link Trip}
 * and {@link Weather}, roughly in the order of time. The argument {@code output} is a directory for
 * CSV files of {@link Ride}.
 */
public final class Rides implements Job {

  /** One measurement of the weather. */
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
    Stream<Trip> trips =
        job.source("trips", FileSource.records(arguments.location("trips"), Csv.of(Trip.class)));
    Stream<Weather> weather =
        job.source(
            "weather", FileSource.records(arguments.location("weather"), Csv.of(Weather.class)));
    rides(trips.withWatermarks(Trip::started, Duration.ofMinutes(1)), weather)
        .sink("rides", () -> new TransactionalFileSink<>(output, Csv.of(Ride.class)));
  }

  static Stream<Ride> rides(Stream<Trip> trips, Stream<Weather> weather) {
    return trips
        .asOf(weather.withWatermarks(Weather::at, Duration.ZERO))
        .map("with-weather", Ride::of, Ride.class);
  }
}
