package io.cairn.examples.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.api.Serializers;
import io.cairn.api.files.FileSource;
import io.cairn.examples.flights.Flight;
import io.cairn.examples.traffic.CongestionAlerts.Alert;
import io.cairn.formats.JsonLines;
import io.cairn.formats.Records;
import io.cairn.local.LocalJob;
import io.cairn.testing.OperatorRun;
import io.cairn.testing.SourceContract;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CongestionAlertsTest {
  private static final Path FLIGHTS = Path.of("data/flights-2001-20k.csv");

  @TempDir Path directory;

  private static Flight late(int minutes, int hour) {
    return new Flight("2001-01-01T%02d:00".formatted(hour), minutes, 100, "DTW", "LAS");
  }

  @Test
  void anAirportIsCongestedOnceAndThenNotAnyMore() throws Exception {
    try (var watch =
        OperatorRun.ofKeyed(CongestionAlerts.Watch::new, Flight::origin, Serializers.string())) {
      for (int i = 0; i < 20; i++) {
        watch.process(late(i % 2 == 0 ? 60 : 0, 1));
      }
      watch.checkpoint();
      watch.process(late(60, 2));
      watch.fail(); // it is congested all the same
      for (int i = 0; i < 15; i++) {
        watch.process(late(0, 3));
      }
      assertEquals(
          List.of(
              new Alert("DTW", true, "2001-01-01T01:00", 10),
              new Alert("DTW", false, "2001-01-01T03:00", 4)),
          watch.emitted());
    }
  }

  @Test
  void theAlertsOfRealFlightsAreThoseOfASimpleLoop() throws Exception {
    LocalJob.run(
        new CongestionAlerts(),
        Map.of("input", FLIGHTS.toAbsolutePath().toString(), "output", directory.toString()));

    List<Alert> alerts = Records.in(directory.resolve("committed"), JsonLines.of(Alert.class));
    assertFalse(alerts.isEmpty());
    assertEquals(expected(), new HashSet<>(alerts));
    assertEquals(expected().size(), alerts.size());
  }

  private static Set<Alert> expected() throws Exception {
    Map<String, Deque<Boolean>> last = new HashMap<>();
    Set<String> congested = new HashSet<>();
    Set<Alert> alerts = new HashSet<>();
    List<Flight> flights = new ArrayList<>();
    Records.forEach(FLIGHTS, Flight.FORMAT, flights::add);
    for (Flight flight : flights) {
      Deque<Boolean> departures = last.computeIfAbsent(flight.origin(), o -> new ArrayDeque<>());
      departures.add(flight.delayMinutes() > 15);
      if (departures.size() > 20) {
        departures.remove();
      }
      int late = (int) departures.stream().filter(isLate -> isLate).count();
      boolean before = congested.contains(flight.origin());
      if (departures.size() == 20 && (before ? late < 5 : late >= 10)) {
        alerts.add(new Alert(flight.origin(), !before, flight.departureLocal(), late));
        if (before) {
          congested.remove(flight.origin());
        } else {
          congested.add(flight.origin());
        }
      }
    }
    return alerts;
  }

  @Test
  void theSourceGoesBackToEachPosition() throws Exception {
    SourceContract.check(() -> FileSource.records(FLIGHTS.toUri(), Flight.FORMAT).build(), 100_000);
  }
}
