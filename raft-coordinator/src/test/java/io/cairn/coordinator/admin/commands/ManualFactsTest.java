package io.cairn.coordinator.admin.commands;

import static io.cairn.coordinator.admin.commands.ManualFacts.CHANGELOG;
import static io.cairn.coordinator.admin.commands.ManualFacts.CONFIGURATION;
import static io.cairn.coordinator.admin.commands.ManualFacts.FORMATS;
import static io.cairn.coordinator.admin.commands.ManualFacts.OPERATIONS;
import static io.cairn.coordinator.admin.commands.ManualFacts.PRODUCTION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.History;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.setting.SettingsHistory;
import io.cairn.process.security.Principal;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the manual gives the format levels, defaults and limits that the code has. */
class ManualFactsTest {
  private static final Path ROOT = Path.of("..");

  @Test
  void theManualAgreesWithTheCode() throws Exception {
    assertEquals(List.of(), contradictions(manual()));
  }

  @Test
  void aWrongFormatLevelIsFound() throws Exception {
    assertFound(OPERATIONS, "has level \\d+", "has level 4", "the level of 0.");
    assertFound(OPERATIONS, "of \\d+`", "of 11`", "the newest level in `format");
    assertFound("changelog/0.4.0.md", "levels\\) 12\\.", "levels) 11.", "the level of 0.4.0 is 12");
    assertFound(FORMATS, "\\| 7 \\| 0.4.0", "| 7 | 0.3.0", "the level of 0.3.0 is 6");
    assertFound(FORMATS, "\n\\| " + FormatLevel.NEWEST + " \\| \\d+\\..*", "", "the newest level");
    assertFound(FORMATS, "event `AgentRemoved`", "event `UpgradeJob`", "UpgradeJob is 11");
    assertFound(FORMATS, "format level 9", "format level 90", "no format level 90");
  }

  @Test
  void aWrongDefaultOrLimitIsFound() throws Exception {
    assertFound(CONFIGURATION, "`retained` \\| \\d+", "`retained` | 77", "default of retained");
    assertFound(CONFIGURATION, "from 1 to 4\\.", "from 1 to 5.", "maximum of maxConcurrent");
    assertFound(CONFIGURATION, "\\| `maxRestarts` \\|", "| |", "maxRestarts must stand once");
    assertFound(PRODUCTION, "operators in a job \\| \\d+", "operators in a job | 7", "but 7");
    assertFound(PRODUCTION, "tasks in a job \\|", "tasks |", "lacks the phrase");
  }

  /** Plants a mistake in a copy of a page, and expects a contradiction that has these words. */
  private static void assertFound(String page, String pattern, String mistake, String words)
      throws Exception {
    Map<String, String> manual = manual();
    String text = manual.getOrDefault(page, "");
    String planted = text.replaceFirst(pattern, mistake);
    assertNotEquals(text, planted, page + " has nothing that matches " + pattern);
    manual.put(page, planted);

    List<String> found = contradictions(manual);

    assertTrue(found.stream().anyMatch(line -> line.contains(words)), mistake + ": " + found);
  }

  private static List<String> contradictions(Map<String, String> manual) throws Exception {
    JobSpec plain = submittedWithoutOptions();
    Map<Setting, Long> defaults = new EnumMap<>(plain.policy().all());
    defaults.remove(Setting.JITTER_MILLIS); // Its default is the interval.
    defaults.remove(Setting.PAUSED); // Commands set it, and a submission cannot.
    return new ManualFacts(manual)
        .levelsOfReleases(releases())
        .levelsOfFeatures()
        .defaults(defaults)
        .limits(limits())
        .number("docs/concepts.md", "**key groups**, # by default", plain.graph().keyGroups())
        .number(PRODUCTION, "refer to only # segments", SnapshotHandle.MAX_SEGMENTS)
        .number(CONFIGURATION, "keeps the last # changes", SettingsHistory.MAX_CHANGES)
        .number("docs/dead-letters.md", "more than # bad records", BadRecordOverride.DEFAULT_LIMIT)
        .number(
            "docs/internals/state-machines.md", "last # requests", ClusterLimits.USUAL.requests())
        .contradictions();
  }

  private static JobSpec submittedWithoutOptions() {
    String request =
        """
        {"name": "plain", "entryClass": "Plain", "jarSha256": "%s", "graph":
          {"operators": [{"id": "read", "kind": "SOURCE", "parallelism": 1}], "edges": []}}
        """
            .formatted("0".repeat(64));
    JobSpec spec = new Body(request, Principal.ANYBODY).as(Submission.class).spec();
    return JobStarts.withDefaults(spec, Set.of(), FormatLevel.NEWEST);
  }

  private static Map<String, Long> limits() throws ReflectiveOperationException {
    return Map.of(
        "coordinators in a cluster",
        (long) MemberDirectory.MAX_MEMBERS,
        "agents in a cluster",
        hidden("rules.agents.AgentRules", "MAX_AGENTS"),
        "jobs in a cluster, including ended ones",
        (long) ClusterLimits.USUAL.jobs(),
        "summaries of ended checkpoints in a cluster",
        (long) History.MAX_OTHERS,
        "tasks in a job",
        (long) JobGraph.MAX_TASKS,
        "operators in a job",
        (long) JobGraph.MAX_OPERATORS,
        "key groups of a job",
        hidden("graph.GraphRules", "MAX_KEY_GROUPS"),
        "retained checkpoints of a job",
        Setting.RETAINED.most(),
        "names that are remembered after their last job has been forgotten",
        (long) ClusterLimits.USUAL.names(),
        "savepoints of a job",
        (long) ClusterLimits.USUAL.savepoints());
  }

  /** Reads a constant that the state machine keeps to itself. */
  private static long hidden(String type, String name) throws ReflectiveOperationException {
    Field field = Class.forName("io.cairn.coordinator.state." + type).getDeclaredField(name);
    field.setAccessible(true);
    return field.getLong(null);
  }

  /** Returns the highest format level of each release, and of the version that is being built. */
  private static Map<String, Integer> releases() throws IOException {
    Map<String, Integer> levels = new HashMap<>();
    for (String line : Files.readAllLines(ROOT.resolve("build/releases/releases.txt"))) {
      if (!line.startsWith("#")) {
        String[] columns = line.split(" ", -1);
        levels.put(columns[0], Integer.valueOf(columns[2]));
      }
    }
    Pattern.compile("<version>([\\d.]+)")
        .matcher(Files.readString(ROOT.resolve("pom.xml")))
        .results()
        .findFirst()
        .ifPresent(version -> levels.put(version.group(1), FormatLevel.NEWEST));
    return levels;
  }

  private static Map<String, String> manual() throws IOException {
    Map<String, String> pages = new HashMap<>();
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> older = Files.list(ROOT.resolve("changelog"))) {
      Stream<Path> others =
          Stream.of("README.md", CHANGELOG, "deploy/README.md").map(ROOT::resolve);
      for (Path page : Stream.concat(Stream.concat(docs, older), others).toList()) {
        if (page.toString().endsWith(".md")) {
          pages.put(ROOT.relativize(page).toString(), Files.readString(page));
        }
      }
    }
    return pages;
  }
}
