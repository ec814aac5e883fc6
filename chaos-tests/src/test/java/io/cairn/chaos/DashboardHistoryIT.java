package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.LeaderHistory;
import io.cairn.api.Job;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.security.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.example.Enrichment;
import org.example.Wallet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A browser that is opened afterwards shows what happened to a slow job and to a job that failed.
 */
@Tag("full")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@SuppressWarnings("ClosingStandardOutputStreams") // The cluster only prints to it.
class DashboardHistoryIT {
  private static final String MARKUP = "<b>12 EUR</b>";
  private static final int PHONE = 390;

  @TempDir private static Path directory;
  private static LocalCluster cluster;
  private static JobHandle slow;
  private static JobHandle wallet;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    Browser.assumeInstalled();
    ClusterPlan plan =
        ClusterPlan.small("dashboard-history", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1"), 8, List.of())
            .withAccess();
    cluster = LocalCluster.create(plan, new Unhurried(), System.out::println);
    cluster.start();
    slow = submit("enrichment", Enrichment.class, "order\n".repeat(200_000));
    slow.awaitRunning();
    String leader = Leaders.await(JobHandle.BOUND, cluster.admin(), cluster.coordinators());
    cluster.kill(leader);
    slow.await(
        "a new leader",
        () ->
            !Leaders.await(JobHandle.BOUND, cluster.admin(), cluster.coordinators())
                .equals(leader));
    cluster.restart(leader);
    slow.await("the return of " + leader, () -> cluster.ready(leader));
    wallet = submit("wallet", Wallet.class, "4712," + MARKUP + "\n").givingUpAfter(1_000);
    wallet.await("two failures", info -> info.restarts() >= 2);
    browser = Browser.start();
  }

  private static JobHandle submit(String name, Class<? extends Job> code, String lines)
      throws Exception {
    Path input = Files.createDirectories(directory.resolve(name));
    Files.writeString(input.resolve("1.csv"), lines);
    return JobHandle.submit(
        cluster,
        new JobSubmission(
            JobJar.withLibraries(directory.resolve(name + ".jar"), code),
            code.getName(),
            name,
            Map.of(
                "input",
                input.toUri().toString(),
                "output",
                directory.resolve(name + "-out").toUri().toString()),
            JobSubmission.Policy.every(5_000).with("maxRestarts", 1_000)));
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

  @AfterEach
  void thePageFitsAPhoneAndHasNoErrors() {
    browser.phone(PHONE);
    browser.await(() -> browser.width() <= PHONE, "the page to fit a phone");
    browser.desktop();
    // The first request has no token, and a busy machine may need an election.
    assertEquals(
        List.of(),
        browser.complaints().stream()
            .filter(line -> !line.matches(".*status of (401|503).*"))
            .toList());
  }

  private static void open(Role role, String hash) {
    browser.forget("http://" + cluster.adminAddresses().get(0) + "/" + hash);
    browser.fillForm("token", cluster.access().orElseThrow().token(role));
    browser.click("Log in");
    browser.awaitText("Log out");
  }

  private static void awaitOnly(String selector, String text) {
    browser.await(
        () -> Set.copyOf(browser.texts(selector)).equals(Set.of(text)),
        "only " + text + " in " + selector);
  }

  private static void awaitAny(String selector, String text) {
    browser.await(
        () -> browser.texts(selector).stream().anyMatch(one -> one.contains(text)),
        text + " in " + selector);
  }

  @Test
  void theTimelineIsFilteredAndItsAddressKeepsTheFilter() {
    open(Role.OPERATOR, "#/timeline");
    awaitAny(".events .kind", "leader");
    browser.fillForm("job", "wallet");
    browser.click("Filter");
    awaitOnly(".events .subject", "wallet");
    browser.fillForm("kind", "restart");
    browser.click("Filter");
    awaitOnly(".events .kind", "restart");
    browser.reload();
    awaitOnly(".events .kind", "restart");
    assertEquals(List.of("wallet", "all", "restart"), browser.texts("option:checked"));
    browser.awaitText(MARKUP);

    browser.go("#/timeline?until=1000");
    browser.awaitText("No event fits.");
    browser.click("Last hour");
    awaitAny(".events .kind", "leader");
    browser.fillForm("member", "a1");
    browser.fillForm("kind", "leader");
    browser.click("Filter");
    browser.awaitText("No event fits.");
    browser.click("Everything");
    awaitAny(".events .kind", "leader");
  }

  @Test
  void pastLeadersHaveTheirCausesAndTheGapBetweenThem() throws Exception {
    LeaderHistory.Term newest = cluster.admin().leaders(1).leaders().get(0);
    assertFalse(newest.cause().isEmpty());

    open(Role.VIEWER, "#/members");

    browser.awaitRow(newest.id(), newest.cause());
    assertFalse(browser.texts(".reign.gap").isEmpty());
  }

  @Test
  void aJobsChartsAreFilledAtOnceAndHaveOnlyItsOwnEvents() {
    slow.await(
        "a history",
        () ->
            slow.client().progress().recent().recordsPerSecond().stream()
                    .filter(Objects::nonNull)
                    .count()
                >= 2);
    slow.set("retained", 5);

    open(Role.VIEWER, "#/jobs/" + slow.id());

    browser.awaitText(" is busy ");
    assertFalse(browser.texts(".plot .line").isEmpty(), "the first answer fills the charts");
    awaitOnly(".events .subject", "enrichment");
    assertFalse(browser.texts(".plot .mark[data-kind=command]").isEmpty());
    assertFalse(browser.hasButton("Profile"));
    browser.click("24 hours");
    awaitAny(".plot .ticks", "-");
  }

  @Test
  void aLogLineStaysTextAndAViewerDoesNotSeeIt() {
    open(Role.VIEWER, "#/jobs/" + wallet.id());
    browser.click("Logs");
    browser.awaitRow("INFO", "Wallet …");
    assertFalse(browser.text().contains("EUR"));

    open(Role.OPERATOR, "#/jobs/" + wallet.id() + "/logs");
    browser.awaitRow("INFO", "booking 4712," + MARKUP);
    browser.fillForm("find", "numberformat");
    browser.awaitNoRow("booking");
    browser.awaitRow("\n  at ", "Wallet.cents");
  }

  @Test
  void theFlameGraphShowsTheSlowMethodAndZoomsIn() {
    open(Role.OPERATOR, "#/jobs/" + slow.id());
    browser.fillForm("seconds", "2");
    browser.click("Profile");
    awaitAny(".flame .own", "Enrichment.lookUpCustomer");
    int folded = browser.texts(".flame button").size();
    browser.click("All frames");
    assertTrue(browser.texts(".flame button").size() > folded);

    String call = browser.texts(".flame .own").get(0);
    browser.click(call);
    awaitOnly(".flame > .call > button", call);
    browser.click("Zoom out");
    awaitAny(".flame > .call > button", "orders");
  }
}
