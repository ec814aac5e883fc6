package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.FailureInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterAccess;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.HostPort;
import io.cairn.process.security.Role;
import io.cairn.process.text.PrivateText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.example.Wallet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A job fails at the same record after each restart, and an admin and a viewer look at it. */
@Tag("full")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@SuppressWarnings("ClosingStandardOutputStreams") // The cluster only prints to it.
class RestartLoopIT {
  private static final String VALUE = "12.50 EUR";
  private static final String FRAME = "Wallet.cents(Wallet.java:";

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static ClusterAccess access;
  private static JobHandle job;

  @BeforeAll
  static void start() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("restart-loop", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1"), 8, List.of())
            .withAccess();
    cluster = LocalCluster.create(plan, new Unhurried(), System.out::println);
    cluster.start();
    access = cluster.access().orElseThrow();
    Path input = Files.createDirectories(directory.resolve("in"));
    Files.writeString(input.resolve("1.csv"), "4711,100\n4712," + VALUE + "\n");
    job =
        JobHandle.submit(
                cluster,
                new JobSubmission(
                    JobJar.withLibraries(directory.resolve("job.jar"), Wallet.class),
                    Wallet.class.getName(),
                    "wallet",
                    Map.of(
                        "input", input.toUri().toString(),
                        "output", directory.resolve("out").toUri().toString()),
                    JobSubmission.Policy.every(1_000).with("maxRestarts", 1_000)))
            .givingUpAfter(1_000);
    job.await("three failures", info -> info.restarts() >= 3);
  }

  @AfterAll
  static void stop() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static String cairn(Role role, String... words) throws IOException {
    Path token = Files.writeString(directory.resolve(role.word()), access.token(role));
    Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--token-file=" + token, "--request-timeout=60"));
    CliResult result = CliResult.at(cluster.adminAddresses(), all);
    System.out.println(role.word() + "$ cairn " + String.join(" ", words) + "\n" + result.out());
    assertEquals(0, result.exit(), result::toString);
    return result.out();
  }

  private static String get(HostPort coordinator, String path, Role role) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + coordinator + "/api/v1/" + path))
            .header("Authorization", "Bearer " + access.token(role))
            .timeout(JobHandle.BOUND)
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  @Test
  void jobShowHasTheStackTraceAndOnlyAnAdminSeesTheMessage() throws Exception {
    for (Role role : List.of(Role.ADMIN, Role.VIEWER)) {
      String shown = cairn(role, "job", "show", "wallet");

      for (String text : List.of("restart loop: ledger", "ledger/0 !!", "ledger/0 on a1", FRAME)) {
        assertTrue(shown.contains(text), text);
      }
      assertFalse(shown.contains("keeps up"));
      assertEquals(role == Role.ADMIN, shown.contains(VALUE));
    }
    String logs = cairn(Role.VIEWER, "job", "logs", "wallet", "--limit=2");
    assertFalse(logs.contains(VALUE));
    assertTrue(cairn(Role.VIEWER, "job", "logs", "wallet").contains("org.example.Wallet: …"));
  }

  @Test
  void everyCoordinatorHidesTheValueFromAViewerAndShowsItToAnAdmin() {
    for (HostPort coordinator : cluster.adminAddresses()) {
      for (String path : List.of("health", "jobs", "jobs/wallet", "jobs/wallet/logs")) {
        job.await(
            path + " at " + coordinator,
            () -> {
              String seen = get(coordinator, path, Role.VIEWER);
              assertFalse(seen.contains(VALUE) || PrivateText.isMarked(seen), seen);
              return seen.contains("NumberFormatException: …")
                  && get(coordinator, path, Role.ADMIN).contains(VALUE);
            });
      }
    }
  }

  @Test
  void theHistorySurvivesTheLeader() throws Exception {
    FailureInfo before = job.info().failures().get(0);
    String leader = cluster.admin().health().leader();
    cluster.kill(leader);
    JobInfo after =
        job.await("another failure", info -> info.failures().get(0).count() > before.count());
    cluster.restart(leader);
    job.await("the return of " + leader, () -> cluster.ready(leader));

    assertEquals(before.firstAt(), after.failures().get(0).firstAt());
    assertEquals(before.stackTrace(), after.failures().get(0).stackTrace());
  }

  /** The manual's pictures are these screenshots. */
  @Test
  void theDashboardMarksTheOperatorAndShowsTheFailures() throws Exception {
    Browser.assumeInstalled();
    try (Browser browser = Browser.start()) {
      for (Role role : List.of(Role.ADMIN, Role.VIEWER)) {
        browser.forget("http://" + cluster.adminAddresses().get(0) + "/");
        browser.fillForm("token", access.token(role));
        browser.click("Log in");
        browser.awaitRow("wallet", "restart loop");
        browser.go("#/jobs/" + job.id());
        browser.awaitText(FRAME);
        browser.awaitRow("ledger/0", "a1");
        browser.awaitPainted();
        String page = browser.text();
        browser.screenshot("dashboard-restart-loop-" + role.word());

        assertTrue(page.contains("ledger keeps failing") && page.contains("fails\n"), page);
        assertFalse(page.contains("keeps up") || page.contains("nothing\nleft to read"), page);
        assertEquals(role == Role.ADMIN, page.contains(VALUE), page);
        assertTrue(page.lines().anyMatch(line -> line.startsWith("at org.example.Wallet")), page);
      }
      browser.phone(390);
      browser.awaitPainted();
      assertTrue(browser.width() <= 390, browser.width() + " px wide");
    }
  }
}
