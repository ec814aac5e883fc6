package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.CauseInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.OperationInfo;
import io.cairn.api.SinceLevel;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Real processes and a browser: the dashboard and the commands tell what has become of a command.
 */
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class OutcomesIT {
  private static final Logger log = LoggerFactory.getLogger(OutcomesIT.class);
  private static final Duration BOUND = Duration.ofSeconds(90);

  /** The next answer to a command is lost, or is held back until {@code cairnRelease} is called. */
  private static final String TROUBLE =
      """
      const real = window.fetch;
      window.fetch = async (path, options) => {
        const answer = await real(path, options);
        if (options.method !== 'POST') return answer;
        window.fetch = real;
        %s
      };
      """;

  @TempDir static Path files;
  private static LocalCluster cluster;
  private static Browser browser;
  private static Path jar;

  @TempDir Path faults;
  private JobHandle job;
  private String name;

  @BeforeAll
  static void start() throws Exception {
    Browser.assumeInstalled();
    ClusterPlan plan =
        ClusterPlan.small("outcomes", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1"), 8, List.of());
    cluster = LocalCluster.create(plan, new Loopback(), log::info);
    cluster.start();
    Await.until(
        BOUND,
        () -> client().cluster().formatLevel() >= SinceLevel.OUTCOMES,
        () -> "the level that has operations");
    jar = JobJar.of(ThrowingJob.class, files);
    browser = Browser.start();
    browser.open("http://" + cluster.adminAddresses().get(0) + "/");
    browser.run("localStorage.setItem('cairn-who', 'ada')");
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

  @BeforeEach
  void submit() throws Exception {
    name = "job" + client().jobs().size();
    JobSubmission.Policy policy =
        JobSubmission.Policy.every(0).with("maxRestarts", 2).with("restartDelayMillis", 10);
    Accepted.Job answer =
        new JobSubmission(
                jar, ThrowingJob.class.getName(), name, Map.of("faults", faults.toString()), policy)
            .submit(client());
    assertTrue(client().operations().await(answer.operationId(), BOUND).succeeded());
    job = JobHandle.of(cluster, answer.jobId());
    browser.go("#/jobs/" + job.id());
    browser.reload();
  }

  @AfterEach
  void cancel() throws Exception {
    for (JobInfo one : client().jobs()) {
      if (!one.hasEnded()) {
        client().job(one.id()).cancel();
      }
    }
  }

  private static AdminClient client() {
    return cluster.admin();
  }

  private void openSavepointDialog() {
    browser.go("#/jobs/" + job.id() + "/savepoints");
    browser.click("Take a savepoint");
  }

  @Test
  void aFailedSavepointOrStopSaysWhy() throws Exception {
    Files.createFile(faults.resolve("snapshot"));
    openSavepointDialog();
    browser.click("Take it");
    browser.awaitText("It has failed: checkpoint 1 was aborted");
    browser.awaitText("no snapshot today");
    browser.screenshot("failed-savepoint");
    browser.click("Cancel");
    awaitAttemptAfter(1);
    CliResult said = CliResult.at(cluster, List.of("savepoint", "create", name, "--wait"));
    assertTrue(said.out().contains("has failed") && said.exit() == 1, said.toString());

    awaitAttemptAfter(2);
    browser.reload();
    browser.click("Stop with a savepoint");
    browser.click("Stop it");
    browser.awaitText("It has failed: job-" + job.id() + " is FAILED: check/0 failed");
  }

  /** A snapshot that throws restarts the job, and no savepoint can be taken meanwhile. */
  private void awaitAttemptAfter(int restarts) {
    job.await(
        "it runs again",
        () -> job.info().restarts() == restarts && job.info().state().equals("RUNNING"));
  }

  @Test
  void aPressAfterALostAnswerTakesNoSecondSavepoint() throws Exception {
    openSavepointDialog();
    browser.run(TROUBLE.formatted("throw new Error('lost');"));
    browser.click("Take it");
    browser.awaitRefusal();
    browser.confirm("Take it");
    assertEquals(1, job.client().savepoints().size());
  }

  @Test
  void aLateAnswerLeavesTheNextDialogOpen() throws Exception {
    openSavepointDialog();
    browser.run(
        TROUBLE.formatted(
            "return new Promise((go) => { window.cairnRelease = () => go(answer); });"));
    browser.click("Take it");
    browser.awaitRow("savepoint-1", "COMPLETED");
    browser.click("Close");
    browser.click("Stop with a savepoint");
    browser.run("window.cairnRelease()");
    browser.fill("name", "after");
    browser.confirm("Stop it");
    assertEquals("after", client().operations().newest(1).get(0).savepoint());
  }

  @Test
  void aStoppedJobShowsNoFailureAndStartsAgainFromItsPage() throws Exception {
    browser.click("Stop");
    browser.confirm("Stop it");
    browser.awaitText("FINISHED");
    assertFalse(browser.text().contains("Last failure"), browser.text());
    restartAndExpectTheNewJob();
    browser.go("#/jobs/" + job.id() + "/settings");
    browser.awaitText(ThrowingJob.class.getName());
    browser.awaitRow("faults", faults.toString());
  }

  @Test
  void aJobThatImitatesAnOutageFailsAfterItsRestarts() throws Exception {
    Path fault = Files.createFile(faults.resolve("record"));
    job.await("it has failed for good", () -> job.info().state().equals("FAILED"));
    assertEquals(3, job.info().restarts());
    assertEquals(new CauseInfo("TASK_FAILED", "a1", "check/0"), job.info().cause());
    browser.awaitText("Last failure");
    browser.click("Cancel the job");
    browser.confirm("Cancel it");
    Files.delete(fault);
    restartAndExpectTheNewJob();
  }

  private void restartAndExpectTheNewJob() throws InterruptedException {
    browser.click("Restart");
    browser.confirm("Restart it");
    browser.awaitText("RUNNING");
    OperationInfo start = client().operations().newest(1).get(0);
    assertEquals(List.of(job.id() + 1, "ada"), List.of(start.jobId(), start.who()));
    assertEquals(1, browser.texts("a[href='#/jobs/" + start.jobId() + "/logs']").size());
  }

  @Test
  void theFormRefusesBadInputAndSubmitsWhatItsCommandLineDoes() throws Exception {
    Accepted stop = job.client().stopWithSavepoint("kept");
    assertTrue(client().operations().await(stop.operationId(), BOUND).succeeded());
    browser.go("#/submit");
    browser.choose("jar", Files.writeString(faults.resolve("text.jar"), "no jar"));
    browser.awaitText("the file is not a jar");
    browser.choose("jar", jar);
    browser.fillForm("entryClass", ThrowingJob.class.getName());
    browser.fillForm("arguments", "faults");
    browser.awaitText("The argument 'faults' should have the form KEY=VALUE");
    browser.fillForm("arguments", "faults=" + faults);
    browser.fillForm("name", name);
    browser.fillForm("parallelism", "2");
    browser.fillForm("savepoint", name + "/kept");
    browser.awaitText("--from-savepoint " + name + "/kept");
    browser.click("Submit it");
    browser.awaitText("RUNNING");
    JobClient made = client().job(job.id() + 1);
    assertEquals(
        Map.of("faults", faults.toString(), "parallelism", "2"), made.definition().arguments());
    assertEquals(2, made.info().parallelism().get("check"));
    assertEquals(job.id(), made.info().origin().jobId());
  }
}
