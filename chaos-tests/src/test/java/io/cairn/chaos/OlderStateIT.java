package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.cli.CairnMain;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code cairn state} reads what a cluster of an older release has stored. The job writes the
 * totals of a key to its output whenever it changes them, so the output says what the state must
 * be. {@code .ci/upgrade} builds the older releases.
 */
@Tag("upgrade")
class OlderStateIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String OPERATOR = "by-airport";
  private static final int AIRPORTS = 50;

  @TempDir Path directory;

  private record Totals(long count, long delayMinutes, long late) {
    static Totals of(JsonNode value) {
      return new Totals(
          value.required("count").asLong(),
          value.required("totalDelayMinutes").asLong(),
          value.required("late").asLong());
    }
  }

  @ParameterizedTest
  @MethodSource("io.cairn.chaos.UpgradeIT#olderReleases")
  void aSavepointOfAnOlderReleaseIsReadAndChanged(Path release) throws Exception {
    TwoReleases releases = new TwoReleases(release);
    ClusterPlan plan = ClusterPlan.small("older-state", ClusterPlan.Store.FILE, false);
    Path jar = ExampleFiles.jar();
    try (FlightDelaysRun run =
        FlightDelaysRun.startOn(releases, plan, FlightDelaysRun.ENDLESS, 2_000)) {
      Await.until(FlightDelaysRun.BOUND, () -> written(run).size() > AIRPORTS, () -> "output");
      Path savepoint = stopWithSavepoint(run);
      Map<String, Totals> written = written(run);

      assertEquals(written, exported(savepoint, jar));
      JsonNode found =
          JSON.readTree(state("get", savepoint, OPERATOR, "--key=DFW", "--jar", jar, "-o=json"));
      assertEquals(
          written.get("DFW"), Totals.of(found.at("/operators/0/states/0/value")), found::toString);
      String top = state("top", savepoint, OPERATOR);
      assertTrue(top.contains("in " + written.size() + " keys"), top);

      String said = state("import", savepoint, "--erase=DFW", "--jar", jar);
      String erased = said.substring(said.lastIndexOf("cairn job restore ")).split("\\s", -1)[3];
      written.remove("DFW");
      assertEquals(written, exported(erased, jar));
    }
  }

  private static Path stopWithSavepoint(FlightDelaysRun run) throws Exception {
    // The first release knows its jobs only by name.
    var unused = run.cluster().admin().job(run.job().name()).stopWithSavepoint("older");
    run.awaitFinished();
    Path job = run.cluster().directory().resolve("store/jobs/" + run.job().id());
    try (Stream<Path> savepoints = Files.list(job.resolve("savepoints"))) {
      return savepoints
          .filter(path -> path.toString().matches(".*/older-\\d+"))
          .findAny()
          .orElseThrow();
    }
  }

  /** Returns the newest totals of each airport in the committed output. */
  private static Map<String, Totals> written(FlightDelaysRun run) throws IOException {
    Map<String, Totals> newest = new HashMap<>();
    Path committed = Files.createDirectories(run.cluster().directory().resolve("output/committed"));
    try (Stream<Path> files = Files.list(committed)) {
      for (Path file : files.toList()) {
        for (String line : Files.readAllLines(file)) {
          String[] fields = line.split(",", -1);
          if (line.startsWith("update,airport,")) {
            newest.merge(
                fields[2],
                new Totals(
                    Long.parseLong(fields[3]),
                    Long.parseLong(fields[5]),
                    Long.parseLong(fields[6])),
                (one, other) -> one.count() > other.count() ? one : other);
          }
        }
      }
    }
    return newest;
  }

  private Map<String, Totals> exported(Object savepoint, Path jar) throws IOException {
    Path file = directory.resolve(UUID.randomUUID() + ".jsonl");
    state("export", savepoint, OPERATOR, "--jar", jar, "--to", file);
    Map<String, Totals> totals = new HashMap<>();
    for (String line : Files.readAllLines(file)) {
      JsonNode row = JSON.readTree(line);
      if (row.hasNonNull("totals")) {
        totals.put(row.required("key").asText(), Totals.of(row.get("totals")));
      }
    }
    return totals;
  }

  private static String state(Object... words) {
    String[] arguments =
        Stream.concat(Stream.of("state"), Stream.of(words).map(Object::toString))
            .toArray(String[]::new);
    StringWriter out = new StringWriter();
    StringWriter errors = new StringWriter();
    int code =
        CairnMain.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(errors, true))
            .execute(arguments);
    System.out.println("$ cairn " + String.join(" ", arguments) + "\n" + out + errors);
    assertEquals(0, code, errors::toString);
    return out.toString();
  }
}
