package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.cli.CairnMain;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person looks inside a running job, repairs its state, and starts it again. */
@Tag("slow")
@SuppressWarnings("ClosingStandardOutputStreams") // The cluster only prints to it.
class InspectionIT {
  private static final long REPAIRED = 1_000_000;
  private static final long FIRST_STATE = 500;

  @TempDir Path directory;
  private LocalCluster cluster;

  @Test
  void aJobIsSeededInspectedAndRepairedWithoutLosingOrRepeatingOutput() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("inspection", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1"), 8, List.of());
    try (LocalCluster started = LocalCluster.create(plan, new Unhurried(), System.out::println)) {
      cluster = started;
      cluster.start();
      startWithFirstState();
      look();
      if (Browser.isInstalled()) {
        lookInTheDashboard();
      }
      long numbers = repair();
      Await.until(FlightDelaysRun.BOUND, () -> output().size() > numbers + 10, () -> "output");
      cairn(0, "job", "stop", "shops", "--yes");
      awaitState("FINISHED");

      List<String> lines = output();
      Set<String> expected = new HashSet<>();
      for (long number = 0; number < lines.size(); number++) {
        long total = number / 2 + 1;
        if (number % 2 == 1) {
          total += number < numbers ? FIRST_STATE : REPAIRED - numbers / 2;
        }
        expected.add(number + " " + total);
      }
      assertEquals(expected, new HashSet<>(lines));
    }
  }

  private void startWithFirstState() throws Exception {
    var unused = JobJar.withLibraries(directory.resolve("job.jar"), TalliedShops.class);
    String job =
        """
        name: shops
        jar: job.jar
        class: %s
        arguments: {output: "%s"}
        settings: {intervalMillis: 300}
        """
            .formatted(TalliedShops.class.getName(), directory.resolve("out").toUri());
    Path file = Files.writeString(directory.resolve("job.yaml"), job);
    Path state =
        Files.writeString(directory.resolve("first.csv"), "key,state\nslow," + FIRST_STATE);
    cairn(
        0,
        "job",
        "restore",
        imported(directory.resolve("first"), "--new-job", file, "--from", state));
    Await.until(FlightDelaysRun.BOUND, () -> !output().isEmpty(), () -> "output");
    assertSays(cairn(0, "job", "apply", "-f", file), "nothing to do");
  }

  private void look() throws Exception {
    assertSays(cairn(0, "state", "get", "shops", "count", "--key", "slow"), "has this state");
    assertSays(cairn(0, "state", "get", "shops", "numbers"), "splits", "{\"next\":");
    assertSays(cairn(0, "state", "top", "shops"), "in 2 keys");
    assertSays(cairn(0, "job", "tap", "shops", "count", "--limit=3"), "\"total\":");
    JsonNode found =
        cluster
            .admin()
            .post(
                "jobs/shops/state",
                JsonNodeFactory.instance.objectNode().put("operator", "count").put("key", "slow"));
    assertTrue(found.at("/states/0/value").asLong() > FIRST_STATE, found::toString);
    String culprit = found.path("task").asText() + " delayed the barrier by";
    Await.until(
        FlightDelaysRun.BOUND,
        () -> cairn(0, "checkpoint", "show", "shops").contains(culprit),
        () -> culprit);
  }

  private void lookInTheDashboard() throws Exception {
    try (Browser browser = Browser.start()) {
      browser.desktop();
      String page = "/#/jobs/" + job().path("id").asLong() + "/inspect/count";
      browser.open("http://" + cluster.adminAddresses().get(0) + page);
      browser.awaitText("State of a key");
      browser.fillForm("who", "ada");
      browser.fillForm("key", TalliedShops.MARKUP);
      browser.click("Look it up");
      browser.awaitText("\"" + TalliedShops.MARKUP + "\"");
      browser.click("Start the tap");
      browser.awaitRow("count/", TalliedShops.MARKUP);
      browser.screenshot("inspect");
      browser.click("Stop the tap");
    }
  }

  /** Returns how many numbers the job had read when its state was repaired. */
  private long repair() throws Exception {
    Path file = Files.writeString(directory.resolve("fix.csv"), "key;state\nslow;" + REPAIRED);
    String outdated = imported("shops", "--from", file);
    cairn(0, "job", "stop", "shops", "--savepoint", "stopped", "--yes");
    awaitState("FINISHED");
    long numbers = output().size();
    assertSays(cairn(1, "job", "restore", outdated), "would be committed again", "--older");
    String repaired = imported("shops/stopped", "count", "--from", file, "--name", "repaired");
    assertSays(cairn(0, "state", "diff", "shops", "shops/repaired"), "1 changed", "1 unchanged");
    cairn(0, "job", "restore", repaired);
    assertSays(cairn(1, "job", "restore", repaired, "--name", "twice"), "everything twice");
    return numbers;
  }

  /** Runs an import, and returns the savepoint that it tells the user to restore. */
  private String imported(Object... words) {
    String said = cairn(0, Stream.concat(Stream.of("state", "import"), Stream.of(words)).toArray());
    return said.substring(said.lastIndexOf("cairn job restore ")).split("\\s", -1)[3];
  }

  private List<String> output() throws IOException {
    Path committed = directory.resolve("out").resolve(TransactionalFileSink.COMMITTED);
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(Files.createDirectories(committed))) {
      for (Path file : files.toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }

  private String cairn(int exitCode, Object... words) {
    List<String> arguments = new ArrayList<>(Stream.of(words).map(Object::toString).toList());
    arguments.add("--request-timeout=60");
    arguments.add("--coordinators");
    arguments.add(
        cluster.adminAddresses().stream().map(String::valueOf).collect(Collectors.joining(",")));
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output, true);
    int code =
        CairnMain.commandLine().setOut(both).setErr(both).execute(arguments.toArray(String[]::new));
    System.out.println("$ cairn " + List.of(words) + "\n" + output);
    assertEquals(exitCode, code, output::toString);
    return output.toString();
  }

  private static void assertSays(String output, String... parts) {
    for (String part : parts) {
      assertTrue(output.contains(part), () -> part + " is not in: " + output);
    }
  }

  private JsonNode job() throws InterruptedException {
    return cluster.admin().get("jobs/shops");
  }

  private void awaitState(String state) {
    Await.until(
        FlightDelaysRun.BOUND, () -> job().path("state").asText().equals(state), () -> state);
  }
}
