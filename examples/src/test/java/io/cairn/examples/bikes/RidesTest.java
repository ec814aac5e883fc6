package io.cairn.examples.bikes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.examples.bikes.Rides.Ride;
import io.cairn.formats.Csv;
import io.cairn.formats.Records;
import io.cairn.local.LocalJob;
import io.cairn.trial.JobTrial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RidesTest {
  private static final Instant MORNING = Instant.parse("2026-05-02T05:00:00Z");
  private static final int TRIPS = 3_000;

  @TempDir Path directory;

  /** Made up: a trip every ten seconds or so, and the weather of every quarter of an hour. */
  @Test
  void eachTripHasTheWeatherOfItsTimeWhateverFails() throws Exception {
    Random random = new Random(3);
    List<String> trips = new ArrayList<>(List.of("started,station"));
    List<String> weather = new ArrayList<>(List.of("at,celsius,rain"));
    List<Ride> expected = new ArrayList<>();
    for (int i = 0; i < TRIPS / 90 + 1; i++) {
      weather.add(MORNING.plusSeconds(900L * i - 60) + "," + i + ",0.5");
    }
    for (int i = 0; i < TRIPS; i++) {
      Instant started = MORNING.plusSeconds(10L * i - random.nextInt(30));
      trips.add(started + ",s" + i);
      long celsius = Math.floorDiv(started.getEpochSecond() - MORNING.getEpochSecond() + 60, 900L);
      expected.add(new Ride(started, "s" + i, celsius, 0.5));
    }
    String tripFile = file("trips.csv", trips);
    String weatherFile = file("weather.csv", weather);
    Path output = directory.resolve("output");
    LocalJob.run(
        new Rides(),
        Map.of("trips", tripFile, "weather", weatherFile, "output", output.toUri().toString()));
    List<Ride> found = Records.in(output.resolve("committed"), Csv.of(Ride.class));
    assertEquals(Set.copyOf(expected), Set.copyOf(found));
    assertEquals(TRIPS, found.size());

    JobTrial.of(new Rides()).runs(2).set("trips", tripFile).set("weather", weatherFile).check();
  }

  private String file(String name, List<String> lines) throws Exception {
    return Files.write(directory.resolve(name), lines).toUri().toString();
  }
}
