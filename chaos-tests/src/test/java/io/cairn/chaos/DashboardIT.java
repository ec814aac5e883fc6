package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.chaos.cluster.Gates;
import io.cairn.examples.wordcount.WordCount;
import io.cairn.process.HostPort;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.text.VisibleText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
import org.openqa.selenium.Keys;

/**
 * The dashboard as a person uses it: a real browser at a follower of a real cluster. Its agent a2
 * uploads slowly, so that a full checkpoint is in progress for some seconds.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
class DashboardIT {
  private static final int PHONE = 390;
  private static final String JOB = "flight-delays";
  private static final String NAME = "ada";

  private static final int TABS = 8;

  /** Longer than the pause between two checkpoints. */
  private static final Duration SLOW_LINE = Duration.ofSeconds(3);

  /** A page of the dashboard, and a text that is on it once it has its data. */
  private record Page(String name, String hash, String text) {}

  @TempDir private static Path directory;
  private static Gates gates;
  private static FlightDelaysRun run;
  private static Browser browser;
  private static HostPort opened;

  @BeforeAll
  static void start() throws Exception {
    Browser.assumeInstalled();
    gates = new Gates(directory, List.of(Failpoint.BEFORE_ACK));
    run =
        FlightDelaysRun.start(
            gates.addTo(FlightDelaysRun.slow("cairn-dashboard")),
            FlightDelaysRun.ENDLESS,
            FlightDelaysRun.PERIODIC);
    browser = Browser.start();
    browser.followEventsOnly();
    run.job().awaitCompleted(1);
  }

  @AfterAll
  static void stop() throws Exception {
    Browser.close(browser, run);
  }

  @BeforeEach
  void openAtAFollower() {
    browser.desktop();
    opened = run.follower();
    browser.open("http://" + opened + "/");
    browser.awaitRow(JOB, "RUNNING");
    browser.mark();
    var unused = browser.complaints(); // of the test before
  }

  @AfterEach
  void thePageWasNeverReloaded() {
    assertTrue(browser.isMarked(), "a page never reloads itself");
  }

  /** But for what had no leader for a moment: a busy machine may need another one. */
  private static void assertNoComplaints() {
    List<String> others =
        browser.complaints().stream().filter(line -> !line.contains("status of 503")).toList();
    assertEquals(List.of(), others);
  }

  private static String job() {
    return "#/jobs/" + run.job().id();
  }

  private static void awaitCheckpointing(String mode) {
    browser.await(() -> run.job().info().checkpointing().equals(mode), "checkpointing is " + mode);
  }

  private static void awaitRetained(long count) {
    browser.await(
        () -> run.job().client().settings().numbers().get("retained") == count,
        "retained is " + count);
  }

  private static List<Page> pages(long checkpoint) {
    return List.of(
        new Page("overview", "#/", "Needs attention"),
        new Page("members", "#/members", "Coordinators"),
        new Page("storage", "#/storage", "Space of retained checkpoints"),
        new Page("job", job(), "Checkpoints, the last"),
        new Page("settings", job() + "/settings", "intervalMillis"),
        new Page("savepoints", job() + "/savepoints", "Kept, newest first"),
        new Page("checkpoint", job() + "/checkpoints/" + checkpoint, "by-airport/0"));
  }

  @Test
  void everyPageShowsWhatItIsAboutOnADesktopAndOnAPhone() throws Exception {
    for (Page page : pages(run.job().lastCompleted())) {
      browser.desktop();
      browser.go(page.hash());
      browser.awaitText(page.text());
      browser.awaitPainted();
      browser.screenshot(page.name());
      browser.click("◐");
      browser.awaitPainted();
      browser.screenshot(page.name() + "-dark");
      browser.click("◐");
      browser.phone(PHONE);
      browser.awaitText(page.text());
      browser.awaitPainted();
      browser.await(() -> browser.width() <= PHONE, page.name() + " to fit a phone");
      browser.screenshot(page.name() + "-phone");
    }
    assertNoComplaints();
  }

  @Test
  @Tag("full")
  void theKeyboardIsEnough() {
    browser.go(job());
    browser.awaitText("Checkpoints, the last");
    assertEquals("main", browser.focused(), "a new page has the focus");
    for (int i = 0; !browser.focusedText().equals("Take a checkpoint"); i++) {
      assertTrue(i < 10, "the first button is reached by Tab; now: " + browser.focusedText());
      browser.press(Keys.TAB);
    }
    browser.press(Keys.ENTER);
    browser.awaitDialog();
    browser.press(Keys.ESCAPE);
    browser.awaitNoDialog();
    assertEquals("Take a checkpoint", browser.focusedText(), "the focus is back where it was");
    assertNoComplaints();
  }

  @Test
  @Tag("full")
  void checkpointsArePausedTakenWatchedAndResumed() throws Exception {
    browser.go(job());
    browser.click("Pause checkpoints");
    browser.click("Cancel");
    browser.awaitNoDialog();
    assertEquals("ON", run.job().info().checkpointing(), "nothing is done unconfirmed");

    browser.click("Pause checkpoints");
    browser.fill("who", NAME);
    browser.confirm("Pause");
    awaitCheckpointing("PAUSED");
    browser.awaitText("Resume checkpoints");
    browser.await(() -> run.job().info().running().isEmpty(), "no checkpoint in progress");

    gates.close("a2", Failpoint.BEFORE_ACK);
    long id = take("full");
    browser.go(job() + "/checkpoints/" + id);
    browser.awaitText("Checkpoint " + id);
    browser.awaitRow("a2", "LOCAL");
    browser.screenshot("checkpoint-in-progress");
    gates.open("a2", Failpoint.BEFORE_ACK);
    browser.awaitText("COMPLETED");

    browser.go(job());
    browser.click("Resume checkpoints");
    browser.confirm("Resume");
    awaitCheckpointing("ON");
    assertNoComplaints();
  }

  /** Takes a checkpoint with clicks, and returns its id when the page shows it. */
  private static long take(String mode) throws Exception {
    long last = run.job().checkpoints().get(0).id();
    browser.click("Take a checkpoint");
    browser.fill("mode", mode);
    browser.click("Take it");
    browser.click("Close"); // The dialog would wait for the outcome.
    browser.awaitNoDialog();
    long[] id = {0};
    browser.await(
        () -> {
          CheckpointInfo newest = run.job().checkpoints().get(0);
          id[0] = newest.id();
          return id[0] > last && newest.kind().equals("MANUAL");
        },
        "a MANUAL checkpoint");
    browser.awaitRow(String.valueOf(id[0]), "manual");
    return id[0];
  }

  @Test
  @Tag("full")
  void aJobIsAGraphWhoseOperatorsShowTheirTasks() throws Exception {
    browser.go(job());
    browser.awaitText("records per second");
    for (String operator : List.of("flights", "by-airport")) {
      browser.clickOperator(operator);
      browser.awaitRow(operator + "/0", "RUNNING");
      browser.awaitNoRow((operator.equals("flights") ? "by-airport" : "flights") + "/0");
    }
    browser.screenshot("operator");
    browser.click("Rescale by-airport");
    browser.fill("parallelism", "3");
    browser.awaitText("cairn job rescale --operator by-airport=3 " + JOB);
    browser.click("Cancel");
    browser.awaitNoDialog();
    assertNoComplaints();
  }

  @Test
  @Tag("full")
  void aJobIsSubmittedAndItsGraphSeenBefore() throws Exception {
    Path text = Files.writeString(directory.resolve("words.txt"), "to be or not to be");
    browser.go("#/submit");
    browser.choose("jar", ExampleFiles.jar());
    browser.fillForm("entryClass", WordCount.class.getName());
    browser.awaitText("'input'"); // what it misses
    browser.fillForm("name", "words");
    browser.fillForm(
        "arguments",
        "input=" + text.toUri() + "\noutput=" + directory.resolve("words").toUri() + "\n");
    browser.awaitText("What it will do");
    browser.screenshot("submit");
    browser.click("Submit it");
    browser.awaitText("words");
    browser.await(
        () -> run.cluster().admin().job("words").info().state().equals("FINISHED"),
        "the job has counted");
    browser.awaitText("FINISHED");
  }

  @Test
  void aSettingIsChangedAndItsHistoryShown() throws Exception {
    browser.go(job() + "/settings");
    browser.awaitRow("retained");
    browser.clickInRow("retained", "Change");
    browser.fill("value", "5");
    browser.fill("who", NAME);
    browser.confirm("Change it");
    awaitRetained(5);
    browser.awaitRow(NAME, "retained: 3 → 5");
    browser.screenshot("settings");

    browser.clickInRow("retained", "Change");
    browser.fill("value", "0");
    browser.click("Change it");
    browser.awaitRefusal();
    browser.click("Cancel");
    awaitRetained(5);
  }

  @Test
  void aTextIsShownAsItIsInATerminal() throws Exception {
    String name = "<b>eve</b>\u001b[2J\n\u202eada\u200b";
    AdminClient admin = run.cluster().admin().withRequestId(name).by(name);
    var unused = admin.job(run.job().id()).changeSettings(Map.of("timeoutMillis", 600_001L));
    browser.go(job() + "/settings");
    browser.awaitRow("<b>eve</b>\\x1b[2J\\n\\u202eada\\u200b", "timeoutMillis");
    for (String text : List.of(name, "\0\t\r\u0085\u2028\u3164 a\u200db", "می\u200cخواهم", "日本")) {
      String shown = browser.shown(text).replaceAll("[\u2068\u2069]", "");
      assertEquals(VisibleText.of(text), shown);
    }
  }

  @Test
  @Tag("full")
  void aSavepointIsTakenAndDeleted() throws Exception {
    browser.go(job() + "/savepoints");
    browser.click("Take a savepoint");
    browser.fill("name", "by-click");
    browser.fill("who", NAME);
    browser.confirm("Take it");
    browser.awaitRow("by-click", "COMPLETED");
    browser.screenshot("savepoints");
    browser.clickInRow("by-click", "Delete");
    browser.fill("who", NAME);
    browser.confirm("Delete it");
    browser.awaitNoRow("by-click");
    assertTrue(run.job().client().savepoints().isEmpty(), "the cluster has deleted it");
    assertNoComplaints();
  }

  @Test
  void everyPageSaysThatNoMajorityIsLeft() throws Exception {
    List<Page> pages = pages(run.job().lastCompleted());
    List<String> others = new ArrayList<>(run.cluster().coordinators());
    others.remove(run.cluster().adminAddresses().indexOf(opened));
    others.forEach(run.cluster()::kill);
    try {
      for (Page page : pages) {
        browser.go(page.hash());
        // Only a leader plans what may be deleted; there is nothing to show without one.
        browser.awaitText(
            page.name().equals("storage")
                ? "knows no leader that is ready"
                : "No quorum: this is what one coordinator knows by itself");
      }
      browser.screenshot("no-quorum");
      browser.go("#/");
      browser.awaitText("start the other coordinators");
    } finally {
      others.forEach(run.cluster()::restart);
      for (String other : others) {
        browser.await(() -> run.cluster().ready(other), other + " serves again");
      }
    }
    browser.awaitNoText("No quorum");
    browser.awaitText("Nothing.");
  }

  /** Something happens more often than a load takes: the load is not restarted each time. */
  @Test
  @Tag("full")
  void aPageOpensOnASlowLine() throws Exception {
    browser.slowLine(SLOW_LINE);
    try {
      browser.go(job());
      browser.awaitText("Checkpoints, the last");
      long newer = run.job().lastCompleted() + 2;
      browser.awaitRow(String.valueOf(newer), "COMPLETED");
    } finally {
      browser.slowLine(Duration.ZERO);
    }
  }

  /** A browser has six connections to a server, and each stream of events holds one. */
  @Test
  @Tag("full")
  void moreTabsOpenThanThereAreConnections() {
    try {
      for (int i = 0; i < TABS; i++) {
        browser.openInNewTab("http://" + opened + "/");
        browser.awaitRow(JOB, "RUNNING");
      }
    } finally {
      browser.closeOtherTabs();
    }
    browser.awaitRow(JOB, "RUNNING");
  }

  @Test
  void thePageGoesOnWhenTheLeaderDies() throws Exception {
    while (run.cluster().adminAddress(run.leader()).equals(opened)) {
      openAtAFollower(); // another has been elected since
    }
    String leader = run.leader();
    browser.go(job());
    browser.awaitText("Checkpoints, the last");
    browser.mark();
    long completed = run.job().lastCompleted();
    run.cluster().kill(leader);
    browser.await(() -> !run.leader().equals(leader), "a leader that is not " + leader);
    browser.await(() -> run.job().lastCompleted() > completed + 1, "checkpoints go on");
    long newer = run.job().lastCompleted();
    browser.awaitRow(String.valueOf(newer), "COMPLETED");
    browser.go("#/");
    browser.awaitText(leader + ": does not answer");
    browser.awaitText("start it again");
    browser.screenshot("leader-killed");
    run.cluster().restart(leader);
    browser.await(() -> run.cluster().ready(leader), leader + " serves again");
    browser.awaitText("Nothing.");
    assertNoComplaints();
  }
}
