package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * docs/internals/state-machines.md names every event, and its tables have every transition of
 * {@link EnteredTransitions}. {@link RandomWalkTest} checks that the rules make exactly those.
 */
class SpecificationTest {
  private static final Path PAGE = Path.of("../../docs/internals/state-machines.md");

  /** The machine whose table stands under each heading. */
  private static final Map<String, String> MACHINES =
      Map.of(
          "## Checkpoint", "checkpoint",
          "## Job", "job",
          "## Rescale", "scale",
          "## Upgrade", "upgrade",
          "## Checkpointing", "checkpointing",
          "## Attempt", "attempt",
          "## Agent", "agent",
          "## Sink transaction", "sink",
          "## Old log", "log");

  /** The walk must also reach these cases of other machines' transitions. They have no tables. */
  private static final Set<String> CASES =
      Set.of("hold", "salvage", "failures", "request", "origin", "SAVEPOINT", "FINAL_SAVEPOINT");

  /** The phrases with which a table names several states. */
  private static final Map<String, String> PHRASES =
      Map.of(
          "any undecided state", "REQUESTING EXECUTING COMMITTING",
          "any state that has not ended",
              "SUBMITTED DEPLOYING RUNNING STOPPING SALVAGING RESTARTING HELD",
          "any state in progress", "PREPARING CUTTING STARTING",
          "any state", "REGISTERED DRAINING LOST STOPPED");

  private static final Pattern STATE = Pattern.compile("–|\\b[A-Z_]{2,}\\b|any [a-z ]+");

  private String page;

  @BeforeEach
  void readThePage() throws IOException {
    page = Files.readString(PAGE);
  }

  @Test
  void thePageNamesEveryEvent() {
    assertEquals(Set.of(), missingEvents(page), "describe these events in " + PAGE);
  }

  @Test
  void theTablesHaveEveryTransition() {
    assertEquals(Set.of(), missingTransitions(page), "add rows for these to " + PAGE);
  }

  @Test
  void aMissingEventIsNoticed() {
    assertEquals(Set.of("FilesDeleted"), missingEvents(without("`FilesDeleted`")));
  }

  @Test
  void aMissingRowIsNoticed() {
    assertEquals(
        Set.of("checkpoint ABORTED->DISCARDED", "checkpoint SUBSUMED->DISCARDED"),
        missingTransitions(without("`FilesDeleted`")));
    assertEquals(
        Set.of("checkpoint COMMITTING->ABORTED METADATA_FAILED"),
        missingTransitions(without("| METADATA_FAILED |")));
  }

  private String without(String text) {
    assertTrue(page.contains(text), text);
    return String.join("\n", page.lines().filter(line -> !line.contains(text)).toList());
  }

  private static Set<String> missingEvents(String page) {
    Set<String> missing = new TreeSet<>(TransitionLog.allEvents());
    missing.removeIf(event -> page.contains("`" + event + "`"));
    return missing;
  }

  private static Set<String> missingTransitions(String page) {
    Set<String> missing = new TreeSet<>();
    for (String entered : EnteredTransitions.ALL) {
      if (!CASES.contains(entered.substring(0, entered.indexOf(' ')))) {
        // The walk also tells a new incarnation from the same one, and a failed rescale from a
        // successful one. The tables say that in words.
        missing.add(entered.replace("+", "").replace("TAKEN_BACK", "NONE"));
      }
    }
    missing.removeAll(described(page));
    return missing;
  }

  private static Set<String> described(String page) {
    Set<String> found = new TreeSet<>();
    String machine = "";
    String table = "";
    for (String line : page.lines().toList()) {
      String[] cells = line.split("\\|", -1);
      if (line.startsWith("## ")) {
        machine = MACHINES.getOrDefault(line, "");
      } else if (!line.startsWith("|")) {
        table = "";
      } else if (table.isEmpty()) {
        table = line;
      } else if (table.equals("| State | Event | Next state |")) {
        // What follows a semicolon is a remark.
        add(found, machine, states(cells[1]), states(cells[3].split(";", 2)[0]));
      } else if (table.equals("| Reason | When | From |")) {
        add(found, machine, states(cells[3]), List.of("ABORTED " + cells[1].strip()));
      }
    }
    return found;
  }

  private static void add(Set<String> found, String machine, List<String> from, List<String> to) {
    from.forEach(one -> to.forEach(next -> found.add(machine + " " + one + "->" + next)));
  }

  private static List<String> states(String cell) {
    List<String> states = new ArrayList<>();
    for (String name : STATE.matcher(cell).results().map(MatchResult::group).toList()) {
      String names = PHRASES.getOrDefault(name.strip(), name.replace('–', '-'));
      states.addAll(List.of(names.split(" ", -1)));
    }
    return states;
  }
}
