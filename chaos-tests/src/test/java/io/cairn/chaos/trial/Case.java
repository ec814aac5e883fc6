package io.cairn.chaos.trial;

import io.cairn.api.Job;
import io.cairn.chaos.ExampleFiles;
import io.cairn.examples.bikes.Rides;
import io.cairn.examples.bikes.Stations;
import io.cairn.examples.flights.FlightDelays;
import io.cairn.examples.ledger.Ledger;
import io.cairn.examples.links.LinkCheck;
import io.cairn.examples.nexmark.Nexmark;
import io.cairn.examples.orders.OrderReceipts;
import io.cairn.examples.recommendations.SeenTogether;
import io.cairn.examples.traffic.CongestionAlerts;
import io.cairn.examples.wordcount.WordCount;
import io.cairn.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A job that keeps the rules, with a small input.
 *
 * @param ignored a regular expression for what may differ in its records
 */
record Case(String name, Job job, Map<String, String> arguments, String ignored) {
  private static final int RECORDS = 400;
  private static final String NOTHING = "(?!)";
  private static final Instant MORNING = Instant.parse("2026-05-01T06:00:00Z");

  private Case(Job job, Map<String, String> arguments) {
    this(job.getClass().getSimpleName(), job, arguments, NOTHING);
  }

  /** Those of {@link HonestJob}. */
  static List<Case> shapes() {
    return Arrays.stream(HonestJob.PartitionShape.values())
        .map(
            shape ->
                new Case(shape.name(), new HonestJob(), Map.of("shape", shape.name()), NOTHING))
        .toList();
  }

  /** All examples whose input has an end; it is written into the directory. */
  static List<Case> examples(Path in) throws IOException {
    Random random = new Random(1);
    List<String> flights = Files.readAllLines(ExampleFiles.FLIGHTS);
    String transfers =
        file(
            in,
            "id,from,to,cents",
            i ->
                "t%d,a%d,a%d,%d"
                    .formatted(i, i * 7 % 20, i * 7 % 20 + 1, 1 + random.nextInt(9_999)));
    String trips =
        file(
            in,
            "started,station",
            i -> MORNING.plusSeconds(100L * i - random.nextInt(30)) + ",s" + random.nextInt(9));
    String weather =
        file(in, "at,celsius,rain", i -> MORNING.plusSeconds(900L * i - 60) + "," + i + ",0.5");
    String entries = file(in, "first,1", i -> "o" + i + "," + i);
    String nobody = "http://127.0.0.1:" + FreePorts.find(1).get(0) + "/";
    return List.of(
        new Case(new WordCount(), Map.of("input", file(in, flights.subList(0, RECORDS)))),
        new Case(new Ledger(), Map.of("input", transfers)),
        new Case(new SeenTogether(), Map.of("visits", "" + RECORDS)),
        new Case(
            new CongestionAlerts(), Map.of("input", file(in, flights.subList(0, 5 * RECORDS)))),
        new Case(new FlightDelays(), Map.of("input", file(in, flights.subList(0, RECORDS)))),
        new Case(
            new Stations(),
            Map.of("input", trips, "alerts", in.resolve("alerts").toUri().toString())),
        new Case(new Rides(), Map.of("trips", trips, "weather", weather)),
        new Case(new LinkCheck(), Map.of("links", file(in, nobody, i -> nobody + i))),
        new Case(
            new Nexmark(), Map.of("query", "5", "events", "" + 4 * RECORDS, "per-second", "100")),
        new Case(
            "OrderReceipts",
            new OrderReceipts(),
            Map.of("orders", entries, "payments", entries),
            "^[^ ]*"));
  }

  private static String file(Path directory, String first, IntFunction<String> line)
      throws IOException {
    List<String> lines = new ArrayList<>(List.of(first));
    IntStream.range(0, RECORDS).mapToObj(line).forEach(lines::add);
    return file(directory, lines);
  }

  private static String file(Path directory, List<String> lines) throws IOException {
    return Files.write(Files.createTempFile(directory, "input", ""), lines).toUri().toString();
  }
}
