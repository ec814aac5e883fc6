package io.cairn.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.terminal.Screen;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Renders the views with long texts, for a terminal of 80 columns and for a pipe. */
final class NarrowTerminalTest {
  private static final int COLUMNS = 80;
  private static final String CAUSE =
      "table/0 failed: IllegalStateException: the database refused the row because of a numeric"
          + " field overflow, and it will do so again until the column is made wider FINIS";

  /** Every view that shows a text from the cluster. */
  private static final List<String> VIEWS =
      List.of(
          "status",
          "status --check",
          "health",
          "member list",
          "agent list",
          "job list",
          "job show words",
          "job logs words",
          "job profile words",
          "job usage",
          "job set words",
          "job bad-records words",
          "checkpoint list words",
          "checkpoint show words 13",
          "checkpoint watch words 13",
          "savepoint list words",
          "gc plan");

  private final CommandLine line = CairnMain.commandLine();

  @AfterEach
  void leaveTheTerminal() {
    System.clearProperty("cairn.terminal");
    System.clearProperty("cairn.columns");
  }

  /** Returns standard output and standard error together, without colours and cursor movements. */
  private String run(boolean terminal, String command, String address) {
    System.setProperty("cairn.terminal", String.valueOf(terminal));
    StringWriter text = new StringWriter();
    line.setOut(new Screen(text, terminal, COLUMNS));
    line.setErr(new Screen(text, terminal, COLUMNS));
    line.execute((command + " --coordinators " + address).split(" "));
    return text.toString().replaceAll("\u001b\\[[0-9]*[A-Za-z]", "");
  }

  private static void assertFits(String text, int columns) {
    for (String row : text.lines().toList()) {
      assertTrue(row.length() <= columns, () -> "too wide: " + row + "\nin:\n" + text);
    }
  }

  private static String unwrapped(String text) {
    return text.replaceAll("\\s+", " ");
  }

  private static int count(String text, String fragment) {
    return text.split(fragment, -1).length - 1;
  }

  @Test
  void everyViewFitsATerminalAndShowsLongCausesCompletely() throws Exception {
    try (DescribedApi api = new DescribedApi(CAUSE)) {
      for (String view : VIEWS) {
        String text = run(true, view, api.address());
        assertFits(text, COLUMNS);
        assertFalse(text.contains("…"), text);
        assertTrue(unwrapped(text).contains(CAUSE), view + " shows:\n" + text);
        assertEquals(
            count(unwrapped(text), "table/0 failed"),
            count(text, "FINIS\\b"),
            view + " shows:\n" + text);
      }
    }
  }

  @Test
  void aPipeGetsEveryCauseOnOneLine() throws Exception {
    try (DescribedApi api = new DescribedApi(CAUSE)) {
      for (String view : VIEWS) {
        String text = run(false, view, api.address());
        assertTrue(text.contains(CAUSE), view + " shows:\n" + text);
        assertEquals(count(text, "table/0 failed"), count(text, CAUSE), view + " shows:\n" + text);
      }
    }
  }

  @Test
  void wideOutputAndJsonAreNotWrappedOnATerminal() throws Exception {
    try (DescribedApi api = new DescribedApi(CAUSE)) {
      for (String view :
          List.of(
              "job show words -o wide",
              "job show words -o json",
              "checkpoint watch words 13 -o json")) {
        String text = run(true, view, api.address());
        assertTrue(text.contains(CAUSE), view + " shows:\n" + text);
      }
    }
  }

  @Test
  @Tag("slow")
  void aFailedSubmissionIsWrappedAndItsRemedyStaysOnOneLine(@TempDir Path directory)
      throws Exception {
    Path jar = Files.write(directory.resolve("job.jar"), new byte[] {1});
    String remedy = "cairn job bad-records 7 revenue-by-shop-and-day skip --limit 5000";
    String reason = CAUSE + "; to skip it: " + remedy;
    String submit =
        "job submit "
            + jar
            + " --class io.cairn.examples.wordcount.WordCount --set input=file:///in"
            + " --set output=file:///out";
    try (RecordedApi api = new RecordedApi()) {
      api.record("POST /api/v1/jars", 200, "{\"sha256\":\"00\"}")
          .record("POST /api/v1/jobs", 200, "{\"jobId\":7}")
          .record(
              "GET /api/v1/jobs/7",
              200,
              "{\"id\":7,\"name\":\"count\",\"state\":\"FAILED\",\"reason\":\"" + reason + "\"}");
      String text = run(true, submit, api.address());
      assertFits(text, COLUMNS);
      assertTrue(unwrapped(text).contains(reason) && text.contains(remedy + "\n"), text);
      assertEquals(
          "job-7 word-count submitted\ncairn: job-7 count FAILED: " + reason + "\n",
          run(false, submit, api.address()));
    }
  }

  @Test
  @Tag("slow")
  void errorsOfTheClusterAndOfTheCommandLineAreWrapped() throws Exception {
    try (RecordedApi api = new RecordedApi()) {
      api.record("GET /api/v1/jobs/words", 409, "{\"detail\":\"" + CAUSE + "\"}");
      String refused = run(true, "job show words", api.address());
      assertFits(refused, COLUMNS);
      assertTrue(unwrapped(refused).startsWith("cairn: " + CAUSE), refused);

      String mistyped = run(true, "job logs words --level loud", api.address());
      assertFits(mistyped, COLUMNS);
      assertTrue(mistyped.contains("'cairn job logs --help'"), mistyped);
    }
  }

  @Test
  void theHelpOfEveryCommandFitsTheTerminal() {
    System.setProperty("cairn.terminal", "true");
    for (int columns : new int[] {COLUMNS, 60}) {
      System.setProperty("cairn.columns", String.valueOf(columns));
      List<CommandLine> commands = new ArrayList<>(List.of(CairnMain.commandLine()));
      for (int i = 0; i < commands.size(); i++) {
        commands.addAll(commands.get(i).getSubcommands().values());
        assertFits(commands.get(i).getUsageMessage(CommandLine.Help.Ansi.OFF), columns);
      }
    }
  }
}
