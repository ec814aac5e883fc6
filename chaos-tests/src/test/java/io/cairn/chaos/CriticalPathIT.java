package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.failpoint.FailpointPlan;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Real processes and a browser: each step of a checkpoint is delayed in turn, and must be blamed.
 */
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CriticalPathIT {
  private static final Logger log = LoggerFactory.getLogger(CriticalPathIT.class);

  @TempDir static Path files;
  private static LocalCluster cluster;
  private static JobHandle job;

  @BeforeAll
  static void start() throws Exception {
    String hold = "-D" + FailpointPlan.PROPERTY + "=%s:hold=%s";
    ClusterPlan plan =
        ClusterPlan.small("critical-path", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1"), 8, List.of())
            .withAgentOption(
                hold.formatted("before-upload", Files.createFile(files.resolve("upload"))));
    String ofLog = hold.formatted("before-append", Files.createFile(files.resolve("log")));
    Loopback withGate =
        new Loopback() {
          @Override
          public List<String> command(String id, Path directory, List<String> direct)
              throws IOException {
            List<String> command = new ArrayList<>(direct);
            command.addAll(1, id.equals("c1") ? List.of(ofLog) : List.of());
            return super.command(id, directory, command);
          }
        };
    cluster = LocalCluster.create(plan, withGate, log::info);
    cluster.start();
    job =
        JobHandle.submit(
            cluster,
            new JobSubmission(
                JobJar.of(DelayedJob.class, files),
                DelayedJob.class.getName(),
                "delayed",
                Map.of("delays", files.toString()),
                JobSubmission.Policy.every(20)));
    job.awaitCompletedCount(70);
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "record, BARRIER, enrich/1",
    "snapshot, LOCAL, enrich/1",
    "upload, UPLOAD, blob store",
    "log, LOG, Raft log",
    "commit, COMMIT, results/1"
  })
  void theDelayedStepIsBlamedAndTheSharesAddUp(String step, String phase, String named)
      throws Exception {
    CheckpointInfo slow = delayed(step);

    assertEquals(phase, slow.blamed().phase(), slow.toString());
    assertTrue(slow.blamed().what().contains(named), slow.blamed().what());
    double sum = slow.path().stream().mapToLong(CheckpointInfo.Step::millis).sum();
    assertEquals(1, sum / slow.totalMillis(), 0.1, slow.toString());
    CliResult shown =
        CliResult.at(cluster, List.of("checkpoint", "show", "delayed", "" + slow.id()));
    assertTrue(shown.out().contains("slowest    " + slow.blamed().what()), shown.toString());
  }

  /**
   * Returns the checkpoint that a delay has met first. A gate between two checkpoints meets none.
   */
  private static CheckpointInfo delayed(String step) throws Exception {
    Path file = files.resolve(step);
    for (int tries = 0; tries < 5; tries++) {
      long before = job.lastCompleted();
      if (Files.deleteIfExists(file)) {
        Thread.sleep(DelayedJob.DELAY_MILLIS); // This is the fault: a gate stays closed.
        Files.createFile(file);
      } else {
        Files.createFile(file);
        job.await("the delay has begun", () -> !Files.exists(file));
      }
      job.awaitCompleted(job.lastCompleted() + 5);
      Optional<CheckpointInfo> first =
          job.client().checkpoints(1_000).checkpoints().stream()
              .filter(
                  one -> one.id() >= before && one.totalMillis() > DelayedJob.DELAY_MILLIS * 2 / 3)
              .min(Comparator.comparingLong(CheckpointInfo::id));
      if (first.isPresent()) {
        return first.get();
      }
    }
    throw new AssertionError("no checkpoint was delayed by " + step);
  }

  @Test
  void theWaitReachesTheApiTheCommandAndPrometheus() throws Exception {
    job.await(
        "a wait is known",
        () ->
            job.client().progress().health().commits().stream()
                .anyMatch(wait -> wait.records() > 0));

    CliResult shown = CliResult.at(cluster, List.of("job", "show", "delayed"));
    assertTrue(shown.out().contains("wait for the commit at results: median"), shown.toString());
    URI metrics = URI.create("http://" + cluster.adminAddresses().get(0) + "/metrics");
    try (InputStream in = metrics.toURL().openStream()) {
      String page = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(
          page.lines()
              .anyMatch(
                  line ->
                      line.matches(
                          "cairn_sink_commit_wait_seconds_bucket.*operator=.results.*le=.300.0.."
                              + " [1-9].*")),
          page);
    }
  }

  @Test
  void nothingMovesUnderThePointerAndASlowCheckpointIsListedWithItsCause() throws Exception {
    Browser.assumeInstalled();
    CheckpointInfo slow = delayed("snapshot");
    try (Browser browser = Browser.start()) {
      browser.wholePage(1_200);
      browser.open("http://" + cluster.adminAddresses().get(0) + "/#/jobs/" + job.id());
      browser.awaitText("each bar is the slowest checkpoint of ten seconds");
      browser.awaitText("median wait for a commit");
      browser.click("Newest");
      List<String> rows = browser.texts("td:first-child a[href*='/checkpoints/']");
      // An alarm or a chart that appears above the list does this at any moment.
      browser.run("document.querySelector('main').style.paddingTop = '600px'");
      long since = job.lastCompleted();
      browser.await(() -> job.lastCompleted() > since + 100, "a hundred further checkpoints");
      assertEquals(rows, browser.texts("td:first-child a[href*='/checkpoints/']"));

      browser.run("document.querySelector('main').style.paddingTop = ''");
      browser.click("Slowest");
      browser.awaitText("waited longest for");
      browser.wholePage(1_200);
      browser.screenshot("frequent-job");
      browser.go("#/jobs/" + job.id() + "/checkpoints/" + slow.id());
      browser.awaitText("It waited longest for the snapshot of enrich/1");
      browser.wholePage(1_200);
      browser.screenshot("frequent-checkpoint");
      assertEquals(List.of(), browser.complaints());
    }
  }
}
