package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.LeaderHistory;
import io.cairn.admin.answer.OperationInfo;
import io.cairn.api.SinceLevel;
import io.cairn.cli.CairnMain;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Three coordinators, two agents and a browser: the pages name only what has happened. */
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class TrueCausesIT {
  private static final Logger log = LoggerFactory.getLogger(TrueCausesIT.class);
  private static final Duration BOUND = Duration.ofSeconds(90);
  private static final Duration WITHOUT_MAJORITY = Duration.ofSeconds(8);
  private static final String EVENTS = ".events li[data-kind]";
  private static final Path HOME = Path.of("..").toAbsolutePath().normalize();

  @TempDir static Path files;
  private static LocalCluster cluster;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    Browser.assumeInstalled();
    ClusterPlan plan =
        ClusterPlan.small("causes", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1", "a2"), 8, Jvm.quickStart(512));
    cluster = LocalCluster.create(plan, new Loopback(), log::info);
    cluster.start();
    Await.until(
        BOUND,
        () -> client().cluster().formatLevel() >= SinceLevel.OUTCOMES,
        () -> "the level that has operations");
    browser = Browser.start();
    browser.open("http://" + cluster.adminAddress("c1") + "/");
  }

  @AfterAll
  static void stop() throws IOException {
    try {
      Browser.close(browser, null);
    } finally {
      if (cluster != null) {
        cluster.close();
      }
    }
  }

  private static AdminClient client() {
    return cluster.admin().retryingFor(BOUND);
  }

  private static void succeed(long operation) throws InterruptedException {
    OperationInfo outcome = client().operations().await(operation, BOUND);
    assertTrue(outcome.succeeded(), outcome.toString());
  }

  private static JobHandle submit(String name, Path faults) throws Exception {
    Accepted.Job answer =
        new JobSubmission(
                JobJar.of(ThrowingJob.class, faults),
                ThrowingJob.class.getName(),
                name,
                Map.of("faults", faults.toString()),
                JobSubmission.Policy.every(0).with("restartDelayMillis", 10))
            .submit(client());
    succeed(answer.operationId());
    return JobHandle.of(TrueCausesIT::client, name);
  }

  /** Returns the job's events, once the newest has these words. */
  private static List<String> eventsAfter(String job, String newest) {
    browser.go("#/timeline?job=" + job);
    browser.await(
        () -> browser.texts(EVENTS).stream().limit(1).anyMatch(row -> row.contains(newest)),
        newest);
    return browser.texts(EVENTS);
  }

  @Test
  void aLostAgentIsBlamedOnceAndNotOnARescaleOrANewJob(@TempDir Path faults) throws Exception {
    JobHandle job = submit("orders", faults);
    Accepted.Checkpoint first = job.client().triggerCheckpoint();
    succeed(first.operationId());
    String agent = job.checkpoint(first.checkpointId()).tasks().get(0).agent();
    cluster.kill(agent);
    job.await(
        "it runs again", () -> job.info().attempt() > 1 && job.info().state().equals("RUNNING"));
    cluster.restart(agent);
    browser.go("#/jobs/" + job.id() + "/checkpoints/" + first.checkpointId());
    browser.awaitRow("check/0", "ACKED");
    assertTrue(
        browser.texts("tbody tr").stream().anyMatch(row -> row.contains(agent)), browser.text());

    succeed(job.client().rescale(OptionalInt.of(2), Map.of()).operationId());
    List<String> rows = eventsAfter("orders", "runs, in attempt " + job.info().attempt());
    browser.screenshot("rescale-after-a-loss");
    assertEquals(
        1, rows.stream().filter(row -> row.contains("restarts:")).count(), rows.toString());
    assertFalse(
        rows.stream().anyMatch(row -> row.contains("restarts:") && row.contains("times since")),
        rows.toString());
    assertTrue(rows.stream().anyMatch(row -> row.contains("is rescaled")), rows.toString());

    job.client().cancel();
    JobHandle next = submit("orders", faults);
    String start = eventsAfter("orders", "runs, in attempt 1").get(0);
    assertFalse(start.contains("times since"), start);
    next.client().cancel();
  }

  @Test
  void aFlinkJobThatIsDrainedShowsItsSavepointAndNoFailure() throws Exception {
    Path script =
        Files.writeString(
            files.resolve("numbers.sql"),
            """
            SET 'execution.checkpointing.interval' = '1 s';
            CREATE TABLE numbers (n INT) WITH ('connector' = 'datagen', 'rows-per-second' = '10');
            CREATE TABLE nowhere (n INT) WITH ('connector' = 'blackhole');
            INSERT INTO nowhere SELECT n FROM numbers;
            """);
    List<String> command = new ArrayList<>(List.of(Jvm.tool("java")));
    command.addAll(Jvm.quickStart(512));
    command.addAll(
        List.of(
            "-Dcairn.home=" + HOME,
            "-cp",
            System.getProperty("java.class.path"),
            CairnMain.class.getName()));
    command.addAll(
        List.of(
            "flink",
            "sql",
            script.toString(),
            "--name=numbers",
            "--flink-home=" + HOME.resolve("admin/flink-demo/target/flink")));
    var unused =
        Launch.of(command)
            .with(Map.of("CAIRN_COORDINATORS", cluster.adminAddress("c1").toString()))
            .run(BOUND.multipliedBy(2))
            .requireSuccess();
    JobHandle job = JobHandle.of(TrueCausesIT::client, "numbers");
    job.awaitCompletedCount(1);
    browser.go("#/jobs/" + job.id() + "/savepoints");
    browser.click("Take a savepoint");
    browser.fill("who", "ada");
    browser.confirm("Take it");
    assertEquals("COMPLETED", job.client().savepoints().get(0).state());
    succeed(job.client().drain().operationId());
    browser.go("#/jobs/" + job.id());
    browser.awaitText("FINISHED");
    assertFalse(browser.text().contains("Last failure"), browser.text());
  }

  @Test
  void aDeadCoordinatorIsShownAsDeadAndAnOutageInItsWholeLength() throws Exception {
    String leader = client().cluster().leader().id();
    List<String> others = cluster.coordinators().stream().filter(id -> !id.equals(leader)).toList();
    String dead = others.get(0);
    browser.open("http://" + cluster.adminAddress(leader) + "/#/members");
    cluster.kill(dead);
    browser.awaitRow(dead, "UNREACHABLE");
    assertFalse(
        browser.texts("tbody tr").stream()
            .anyMatch(
                row ->
                    row.contains("UNREACHABLE")
                        && row.toLowerCase(Locale.ROOT).contains("follower")),
        browser.text());
    browser.click("Transfer leadership");
    browser.awaitDialog();
    assertFalse(browser.texts("dialog option").contains(dead), browser.text());
    assertTrue(browser.texts("dialog option").contains(others.get(1)), browser.text());
    browser.click("Cancel");

    long known = client().leaders(1).changes();
    cluster.kill(leader);
    long from = System.currentTimeMillis();
    Thread.sleep(WITHOUT_MAJORITY.toMillis()); // This is the outage.
    cluster.kill(others.get(1));
    long atLeast = System.currentTimeMillis() - from;
    for (String id : cluster.coordinators()) {
      cluster.restart(id);
    }
    Await.until(BOUND, () -> client().leaders(1).changes() > known, () -> "a new leader");
    List<LeaderHistory.Term> terms = client().leaders(10).leaders();
    long gap =
        terms.stream()
            .filter(term -> term.number() == known + 1)
            .findAny()
            .orElseThrow()
            .gapMillis();
    assertTrue(gap >= atLeast, terms.toString());
    browser.open("http://" + cluster.adminAddress("c1") + "/#/members");
    browser.awaitRow("the gap counts from the last entry");
    browser.screenshot("outage");
    browser.awaitText("after %d.%d s without a leader".formatted(gap / 1_000, gap % 1_000 / 100));
  }
}
