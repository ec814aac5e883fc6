package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.KeyState;
import io.cairn.admin.answer.UsageInfo;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person looks inside a running job, repairs its state, and starts it again. */
abstract class InspectionScenario extends SharedClusterScenario {
  private static final long REPAIRED = 1_000_000;
  private static final long FIRST_STATE = 500;

  @TempDir Path directory;

  @Test
  void aJobIsSeededInspectedAndRepairedWithoutLosingOrRepeatingOutput() throws Exception {

    startWithFirstState();
    look();
    diagnose();
    if (Browser.isInstalled()) {
      lookInTheDashboard();
    }
    long numbers = repair();
    Await.until(FlightDelaysRun.BOUND, () -> output().size() > numbers + 10, () -> "output");
    cairn(0, "job", "stop", "shops", "--drain", "--yes");
    job().awaitFinished();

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
    KeyState found = job().client().lookUp("count", "slow");
    assertTrue(found.states().get(0).value().asLong() > FIRST_STATE, found::toString);
    String culprit = "(?s).*slowest +the [^\\n]*barrier[^\\n]*" + found.task() + ".*";
    Await.until(
        FlightDelaysRun.BOUND,
        () -> cairn(0, "checkpoint", "show", "shops").matches(culprit),
        () -> culprit);
  }

  private void diagnose() throws Exception {
    Await.until(
        FlightDelaysRun.BOUND,
        () ->
            cairn(0, "job", "profile", "shops", "--seconds=1")
                .contains("waits in TalliedShops.count"),
        () -> "the slow method");
    String agent = job().client().info().placement().get(0).agent();
    assertSays(cairn(0, "cluster", "threads", agent), "/numbers/0", "ChainThread.run");
    for (ClusterInfo.Member member : cluster.admin().cluster().members()) {
      assertEquals(member.id(), cluster.admin().diagnostics().memberThreads(member.id()).member());
      AdminClient one = AdminClient.of(List.of(member.admin())).retryingFor(FlightDelaysRun.BOUND);
      Await.until(
          FlightDelaysRun.BOUND,
          () -> one.agent(agent).orElseThrow().release().equals(Release.name()),
          () -> "the agent's release from " + member.id());
    }
    assertSays(cluster.admin().diagnostics().agentMetrics(agent).text(), "cairn_release{");
    Object[] all =
        Stream.concat(
                Stream.of("cluster", "can-restart"),
                cluster.admin().agents().stream().map(AgentInfo::id))
            .toArray();
    assertSays(cairn(1, all), "can spare 0", "shops");
    UsageInfo.Job usage = usage();
    assertTrue(usage.checkpointBytes() > 0 && usage.allDiskBytes() > 0, usage::toString);
    assertEquals(Files.size(directory.resolve("job.jar")), usage.codeBytes());
    assertEquals(0, usage.savepointBytes());
  }

  private UsageInfo.Job usage() throws InterruptedException {
    long id = job().id();
    return cluster.admin().diagnostics().usage().jobs().stream()
        .filter(job -> job.id() == id)
        .findAny()
        .orElseThrow();
  }

  private void lookInTheDashboard() throws Exception {
    try (Browser browser = Browser.start()) {
      browser.desktop();
      String page = "/#/jobs/" + job().id() + "/inspect/count";
      browser.open("http://" + cluster.adminAddresses().get(0) + page);
      browser.awaitText("State of a key");
      browser.fillForm("who", "ada");
      browser.fillForm("key", TalliedShops.MARKUP);
      browser.click("Look it up");
      browser.awaitText("\"" + TalliedShops.MARKUP + "\"");
      browser.click("Start the tap");
      browser.awaitRow("count/", TalliedShops.MARKUP);
      browser.click("Stop the tap");
      browser.screenshot("inspect"); // On a busy machine, this can outlast the lease of a tap.
    }
  }

  /** Returns how many numbers the job had read when its state was repaired. */
  private long repair() throws Exception {
    Path file = Files.writeString(directory.resolve("fix.csv"), "key;state\nslow;" + REPAIRED);
    String outdated = imported("shops", "--from", file);
    cairn(0, "job", "stop", "shops", "--savepoint", "stopped", "--yes");
    job().awaitFinished();
    assertTrue(usage().savepointBytes() > 0);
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

  /** Returns the newest job named shops. Each restore submits a new one. */
  private JobHandle job() {
    return JobHandle.of(cluster, "shops");
  }
}
