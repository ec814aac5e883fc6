package io.cairn.benchmarks.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/**
 * Measures {@code cairn state} on checkpoints in HDFS. Each command runs as a user starts it, so
 * its time includes the start of Java, and its heap is the 512 MiB that {@code bin/cairn} gives it.
 * The reference is {@code cairn checkpoint verify}, which reads the same bytes and decodes nothing.
 */
final class StateCommands {
  /** The size of the state at which the look-up has its targets. */
  private static final int LOOK_UP_MEGABYTES = 2_000;

  private static final int LOOK_UPS = 5;
  private static final double LOOK_UP_SECONDS = 3;
  private static final double FETCHED_SHARE = 0.1;

  /** How much longer a byte of a larger state may take than one of the smallest. */
  private static final double PROPORTION = 1.25;

  private final BenchReport report;
  private final Path work;
  private final Map<String, Double> secondsPerGigabyte = new HashMap<>();

  private StateCommands(BenchReport report, Path work) {
    this.report = report;
    this.work = work;
  }

  /** Measures states of these sizes in MB, of which the first is the smallest. */
  static void measure(List<Integer> sizes, Path work, BenchReport report) throws Exception {
    report.setting("state", "a record of 250 bytes and a timer for each key, in 2 tasks");
    StateCommands commands = new StateCommands(report, work);
    for (int megabytes : sizes) {
      Path own = work.resolve(megabytes + "mb");
      try (HdfsServers hdfs = HdfsServers.start(own.resolve("hdfs"), Map.of())) {
        CustomerCheckpoints stored =
            CustomerCheckpoints.write(
                hdfs.uri().resolve("/cairn"), own.resolve("tasks"), megabytes * 1_000_000L);
        commands.lookUp(stored, megabytes);
        commands.scan(stored, megabytes);
      }
      Directories.delete(own);
    }
  }

  private void lookUp(CustomerCheckpoints stored, int megabytes) throws Exception {
    double[] seconds = new double[LOOK_UPS];
    double[] shares = new double[LOOK_UPS];
    Random random = new Random(1);
    for (int i = 0; i < LOOK_UPS; i++) {
      String key = "--key=" + random.nextLong(stored.keys());
      String[] answer = {""};
      seconds[i] = Bench.seconds(() -> answer[0] = cairn("state", "get", stored.second(), key));
      JsonNode found = new ObjectMapper().readTree(answer[0]).at("/operators/0");
      if (found.path("states").isEmpty() || found.path("timers").isEmpty()) {
        throw new IllegalStateException("the key's state was not found: " + found);
      }
      shares[i] = found.path("fetchedBytes").asDouble() / found.path("stateBytes").asDouble();
    }
    boolean judged = megabytes == LOOK_UP_MEGABYTES;
    report.limit("stateMb" + megabytes, stored.bytes() / 1e6);
    report.metric(
        "getSeconds" + megabytes,
        Bench.median(seconds),
        judged ? Target.atMost(LOOK_UP_SECONDS) : null);
    report.metric(
        "getFetchedShare" + megabytes,
        Bench.quantile(shares, 1),
        judged ? Target.atMost(FETCHED_SHARE) : null);
  }

  private void scan(CustomerCheckpoints stored, int megabytes) throws Exception {
    Path file = work.resolve("state.parquet");
    report.limit(
        "verifySeconds" + megabytes,
        Bench.seconds(() -> cairn("checkpoint", "verify", stored.second())));
    Map<String, List<String>> commands = new LinkedHashMap<>();
    commands.put("top", List.of("state", "top", stored.second()));
    commands.put("diff", List.of("state", "diff", stored.first(), stored.second()));
    commands.put("export", List.of("state", "export", stored.second(), "--to=" + file));
    for (Map.Entry<String, List<String>> command : commands.entrySet()) {
      String name = command.getKey();
      String[] answer = {""};
      double seconds =
          Bench.seconds(() -> answer[0] = cairn(command.getValue().toArray(String[]::new)));
      check(name, new ObjectMapper().readTree(answer[0]), stored);
      report.metric(name + "Seconds" + megabytes, seconds, null);
      double perGigabyte = seconds / (stored.bytes() / 1e9);
      if (secondsPerGigabyte.putIfAbsent(name, perGigabyte) != null) {
        report.metric(
            name + "PerByteOverSmallest" + megabytes,
            perGigabyte / Objects.requireNonNull(secondsPerGigabyte.get(name)),
            Target.atMost(PROPORTION));
      }
    }
    Files.delete(file);
  }

  private static void check(String command, JsonNode answer, CustomerCheckpoints stored) {
    boolean right =
        switch (command) {
          case "top" -> answer.at("/operators/0/keys").asLong() == stored.keys();
          case "diff" -> answer.at("/operators/0/changed").asLong() == stored.changedKeys();
          default -> answer.path("rows").asLong() == 2 * stored.keys();
        };
    if (!right) {
      throw new IllegalStateException(command + " gave a wrong answer for " + stored);
    }
  }

  private String cairn(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("cairn.home", "."), "bin", "cairn").toString());
    command.addAll(List.of(words));
    command.add("--output=json");
    return Launch.of(command)
        .with(Map.of("TMPDIR", work.toString()))
        .runWithErrorsApart(Duration.ofHours(1))
        .requireSuccess();
  }
}
