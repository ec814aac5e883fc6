package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.pages.PlayedCluster;
import io.cairn.chaos.pages.Plays;
import io.cairn.coordinator.state.model.JobState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every page of the dashboard in every state, on a phone, a tablet and a desktop, in both themes:
 * as pictures in {@code target/screenshots/pages}, for whoever has changed something. Each must
 * have its text, fit its screen, and complain about nothing. With {@code -Dcairn.reference=write}
 * those of the manual are regenerated.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("full")
class DashboardPicturesIT {
  private static final List<Integer> WIDTHS = List.of(390, 768, 1400);

  /** Those of the manual, by the names of the others. */
  private static final Map<String, String> MANUAL =
      Map.of(
          "behind-overview-1200-light", "jobs",
          "behind-job-1200-light", "job",
          "behind-job-1200-dark", "job-dark",
          "behind-checkpoint-1200-light", "checkpoint",
          "failover-members-1200-light", "failover",
          "no-majority-overview-1200-light", "no-majority",
          "behind-overview-390-light", "phone");

  private static final int MANUAL_WIDTH = 1200;

  private static Browser browser;

  /** A page, and a text that is on it once it has its data. */
  private record Page(String name, String hash, String text) {}

  @BeforeAll
  static void start() throws Exception {
    Browser.assumeInstalled();
    browser = Browser.start();
  }

  @AfterAll
  static void stop() throws IOException {
    Browser.close(browser, null);
  }

  /** The job that the play is about was submitted last. */
  private static List<Page> pages(PlayedCluster cluster) {
    JobState first = cluster.state().jobs().values().iterator().next();
    JobState job = first;
    for (JobState other : cluster.state().jobs().values()) {
      job = other.id().compareTo(job.id()) > 0 ? other : job;
    }
    String about = "#/jobs/" + job.id().value();
    String operator = job.spec().graph().operators().get(1).id();
    JobState saved = job.newestCompleted().value() > 0 ? job : first; // it may have failed at once
    String checkpoint =
        "#/jobs/%d/checkpoints/%d".formatted(saved.id().value(), saved.newestCompleted().value());
    return List.of(
        new Page("overview", "#/", "Needs attention"),
        new Page("job", about, "Checkpoints, the last"),
        new Page("operator", about + "/operators/" + operator, "Close"),
        new Page("checkpoint", checkpoint, "Tasks"),
        new Page("settings", about + "/settings", "intervalMillis"),
        new Page("savepoints", about + "/savepoints", "Kept, newest first"),
        new Page("timeline", "#/timeline", "Last 24 hours"),
        new Page("submit", "#/submit", "Choose the job's jar"),
        new Page("members", "#/members", "Coordinators"),
        new Page("storage", "#/storage", "Storage"));
  }

  @ParameterizedTest
  @EnumSource
  void everyPageIsThereInEverySizeAndTheme(Plays play) throws Exception {
    String state = play.name().toLowerCase(Locale.ROOT).replace('_', '-');
    try (PlayedCluster cluster = play.start()) {
      browser.desktop();
      browser.open(cluster.url("c1"));
      browser.awaitText("Needs attention");
      play.turn(cluster);
      for (Page page : pages(cluster)) {
        browser.go(page.hash());
        browser.awaitText(page.text());
        for (int width : WIDTHS) {
          browser.wholePage(width);
          assertTrue(
              browser.width() <= width,
              "%s, %s: %d px on a screen of %d"
                  .formatted(state, page.name(), browser.width(), width));
          for (String theme : List.of("light", "dark")) {
            browser.theme(theme);
            browser.awaitPainted();
            browser.screenshot("pages/%s-%s-%d-%s".formatted(state, page.name(), width, theme));
          }
        }
        if (System.getProperty("cairn.reference", "").equals("write")) {
          writeManual(state + "-" + page.name());
        }
      }
      browser.open("about:blank"); // or it would complain, in the next play, that this one is over
      List<String> complaints = new ArrayList<>(browser.complaints());
      complaints.removeIf(line -> line.contains("status of 503")); // nobody leads for a while
      assertEquals(List.of(), complaints);
    }
  }

  @Test
  void aFollowerShowsZonesStandbysAndTheProgressOfADrain() throws Exception {
    try (PlayedCluster cluster = Plays.STANDBYS.start()) {
      browser.desktop();
      browser.open(cluster.url("c1"));
      browser.awaitText("eu-west-1b");
      browser.go("#/jobs/1");
      browser.awaitText("Standbys, 5 of 8 in step");
      browser.awaitText("copied to a3");
      browser.wholePage(MANUAL_WIDTH);
      browser.awaitPainted();
      browser.screenshot("pages/standbys");
      browser.open("about:blank");
      assertEquals(List.of(), browser.complaints());
    }
  }

  /** As much of the page as a screen shows. */
  private static void writeManual(String what) throws IOException {
    for (Map.Entry<String, String> picture : MANUAL.entrySet()) {
      if (picture.getKey().startsWith(what + "-")) {
        String[] words = picture.getKey().substring(what.length() + 1).split("-", -1);
        if (words[0].equals(String.valueOf(MANUAL_WIDTH))) {
          browser.desktop();
        } else {
          browser.phone(Integer.parseInt(words[0]));
        }
        browser.theme(words[1]);
        browser.awaitPainted();
        browser.screenshot(Path.of("../docs/images/dashboard-" + picture.getValue() + ".png"));
      }
    }
  }
}
