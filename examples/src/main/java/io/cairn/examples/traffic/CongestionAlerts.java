package io.cairn.examples.traffic;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.ValueState;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.examples.flights.Flight;
import io.cairn.formats.JsonLines;
import java.net.URI;

/**
 * An example of keyed state. The job watches the departures of airports. An airport becomes
 * congested when half of its last 20 departures were late, and is free again when fewer than a
 * quarter were. The job writes exactly one alert for each such change.
 *
 * <p>The argument {@code input} is a CSV file with the columns of {@link Flight}, and {@code
 * output} is a directory for the alerts, in JSON Lines. The argument {@code perSecond} limits the
 * rate at which departures are read; 0 means no limit.
 */
public final class CongestionAlerts implements Job {
  private static final int MOST_PER_SECOND = 1_000_000;

  /**
   * An alert that an airport has become congested, or free again.
   *
   * @param since the time of the departure that caused the change
   * @param late how many of the airport's last departures were late
   */
  public record Alert(String airport, boolean congested, String since, int late) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI input = arguments.location("input");
    URI output = arguments.location("output");
    double perSecond = arguments.integer("perSecond", 0, MOST_PER_SECOND, 0);
    job.source(
            "departures",
            FileSource.records(input, Flight.FORMAT).ratePerSecond(perSecond),
            Flight.class)
        .keyBy(Flight::origin, String.class)
        .process("watch", 2, Watch::new, Alert.class)
        .sink("alerts", () -> new TransactionalFileSink<>(output, JsonLines.of(Alert.class)));
    // Two source tasks would read two different times of the day at once.
    job.keepParallelism("departures");
  }

  /** Tracks the last departures of each airport, and emits an alert when its state changes. */
  static final class Watch implements KeyedOperator<String, Flight, Alert> {
    private static final int DEPARTURES = 20;
    private static final int CONGESTED_FROM = DEPARTURES / 2;
    private static final int FREE_BELOW = DEPARTURES / 4;

    /**
     * The last departures of an airport.
     *
     * @param late one bit for each departure, which is set if it was late; the lowest bit is the
     *     newest
     */
    record Recent(int late, int departures, boolean congested) {}

    @SuppressWarnings("NullAway.Init") // open sets it before any other call
    private ValueState<Recent> recent;

    @Override
    public void open(KeyedContext context) {
      recent = context.value("recent", Recent.class);
    }

    @Override
    public void process(String airport, Flight flight, Output<Alert> out) throws Exception {
      Recent before = recent.getOr(new Recent(0, 0, false));
      int bits = (before.late << 1 | (flight.late() ? 1 : 0)) & ((1 << DEPARTURES) - 1);
      int departures = Math.min(DEPARTURES, before.departures + 1);
      int late = Integer.bitCount(bits);
      boolean congested =
          departures == DEPARTURES
              && (before.congested ? late >= FREE_BELOW : late >= CONGESTED_FROM);
      recent.put(new Recent(bits, departures, congested));
      if (congested != before.congested) {
        out.emit(new Alert(airport, congested, flight.departureLocal(), late));
      }
    }
  }
}
