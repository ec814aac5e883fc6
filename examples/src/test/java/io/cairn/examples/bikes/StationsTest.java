package io.cairn.examples.bikes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Stream;
import io.cairn.examples.bikes.Stations.Departures;
import io.cairn.examples.bikes.Stations.Trip;
import io.cairn.formats.Csv;
import io.cairn.formats.Records;
import io.cairn.local.LocalJob;
import io.cairn.testing.OperatorRun;
import io.cairn.testing.StreamRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StationsTest {
  private static final Instant MORNING = Instant.parse("2026-05-02T05:00:00Z");
  private static final int TRIPS = 5_000;

  @TempDir Path directory;

  @Test
  void aStationIsSilentTwoHoursAfterItsLastTripAlsoAfterAFailure() throws Exception {
    try (var silence = OperatorRun.ofKeyed(Stations.Silence::new, Trip::station, String.class)) {
      silence.process(new Trip(MORNING, "park"), new Trip(MORNING, "port"));
      silence.checkpoint();
      silence.fail();
      silence.process(new Trip(MORNING.plusSeconds(3_000), "park"));
      silence.timeReaches(MORNING.plusSeconds(7_200).toEpochMilli());
      assertEquals(List.of("port is silent since " + MORNING), silence.emitted());
    }
  }

  private static Instant at(String time) {
    return Instant.parse("2026-05-02T" + time + ":00Z");
  }

  private static Trip trip(String station, String time) {
    return new Trip(at(time), station);
  }

  private static Stream<Departures> departures(Stream<Trip> trips) {
    return Stations.hourly(trips.withWatermarks(Trip::started, Duration.ofMinutes(1)));
  }

  @Test
  void anHourIsCountedOnceItHasPassed() throws Exception {
    try (var run = StreamRun.of(Trip.class, StationsTest::departures)) {
      run.process(trip("Bryant Park", "08:10"), trip("Bryant Park", "08:50"));
      run.checkpoint();
      run.process(trip("Bryant Park", "08:55"));
      run.fail();
      run.timeReaches(at("09:00"));
      assertEquals(List.of(new Departures("Bryant Park", at("08:00"), 3)), run.emitted());
    }
  }

  @Test
  void eachHourOfADayIsCounted() throws Exception {
    Random random = new Random(5);
    StringBuilder table = new StringBuilder("started,station\n");
    Map<String, Long> expected = new TreeMap<>();
    for (int i = 0; i < TRIPS; i++) {
      // Made up: a trip every ten seconds or so, told up to half a minute late.
      Instant started = MORNING.plusSeconds(10L * i - random.nextInt(30));
      String station = "s" + random.nextInt(30);
      table.append(started).append(',').append(station).append('\n');
      expected.merge(station + " " + started.truncatedTo(ChronoUnit.HOURS), 1L, Long::sum);
    }
    Path input = Files.writeString(directory.resolve("trips.csv"), table);
    LocalJob.run(
        new Stations(),
        Map.of(
            "input", input.toUri().toString(),
            "output", directory.resolve("hours").toUri().toString(),
            "alerts", directory.resolve("alerts").toUri().toString()));

    Map<String, Long> found = new TreeMap<>();
    for (Departures each :
        Records.in(directory.resolve("hours/committed"), Csv.of(Departures.class))) {
      found.merge(each.station() + " " + each.hour(), each.trips(), Long::sum);
    }
    assertEquals(expected, found);
  }
}
