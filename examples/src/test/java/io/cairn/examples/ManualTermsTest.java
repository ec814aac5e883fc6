package io.cairn.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that a reader who knows Flink or Kafka finds things in the manual by searching for the
 * usual terms. The changelog is not checked, because it must mention old names.
 */
class ManualTermsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  /** For each page, the terms that a reader expects to find there, separated by commas. */
  private static final Map<String, String> TERMS_BY_PAGE =
      Map.ofEntries(
          Map.entry(
              "concepts.md",
              "split, failover region, unaligned checkpoint, in-flight records, operator chain,"
                  + " forward edge, backpressure"),
          Map.entry("writing-jobs.md", "null, operator chain, forward edge, progress, metrics"),
          Map.entry("state.md", "ttl, keyed state, operator state"),
          Map.entry(
              "event-time.md",
              "watermark, event time, processing time, idle, split, tumbling window,"
                  + " sliding window, session window, allowed lateness"),
          Map.entry("joins.md", "interval join, window join, temporal join, deduplicate"),
          Map.entry("dead-letters.md", "dead letter, bad record"),
          Map.entry("files.md", "header, compressed"),
          Map.entry("kafka.md", "consumer lag"),
          Map.entry("kafka-connect.md", "cdc, change data capture"),
          Map.entry("delivery.md", "batch"),
          Map.entry("troubleshooting.md", "backpressure"),
          Map.entry("architecture.md", "heartbeat, report, unaligned checkpoint"),
          Map.entry("internals/formats.md", "bytes, in-flight records, operator state"),
          Map.entry("internals/chaos.md", "fault, kill"));

  /** Words for which the field has a standard term. They may occur only in stored names. */
  private static final Pattern DIALECT =
      Pattern.compile(
          "(?i)\\b(octets?|overtak\\w*|time of (the|its) streams?|stream's time|task state"
              + "|instance by instance|broken lines?|figures?|(holds?|holding|held) up(?! to)"
              + "|movement|errands?|blows?|strikes?|packed|titles|quiet|silent|promises?)\\b");

  /** Code blocks, code spans and the targets of links, all of which may hold stored names. */
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]*`|\\]\\([^)]*\\)");

  @Test
  void eachStandardTermIsOnThePageWhereAReaderLooksForIt() throws IOException {
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, String> page : TERMS_BY_PAGE.entrySet()) {
      // A plain search does not find a term that a line break divides, so line breaks stay.
      String text = Files.readString(ROOT.resolve("docs").resolve(page.getKey()));
      for (String term : page.getValue().split(", ", -1)) {
        if (!text.toLowerCase(Locale.ROOT).contains(term)) {
          missing.add(page.getKey() + ": " + term);
        }
      }
    }
    assertEquals(List.of(), missing);
  }

  @Test
  void theProseHasNoPrivateWordForAStandardTerm() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path page : pages()) {
      String prose = CODE.matcher(Files.readString(page)).replaceAll("_").replaceAll("\\s+", " ");
      found.addAll(matches(DIALECT, page, prose));
    }
    assertEquals(List.of(), found, "use the words of docs/internals/words.md");
  }

  /** The changelog, the internals, the benchmarks and the steps of an upgrade may name releases. */
  @Test
  void theManualDescribesOneRelease() throws IOException {
    Pattern older = Pattern.compile("(?i)format level \\d+|(?<![\\d.])0\\.[1-7]\\.0(?![.]?\\d)");
    List<String> found = new ArrayList<>();
    for (Path page : pages()) {
      if (!page.toString().matches(".*/(internals/.*|benchmarks|CONTRIBUTING)\\.md")) {
        String text =
            Files.readString(page).replaceFirst("(?s)## Upgrade the cluster\n.*?\n## ", "");
        found.addAll(matches(older, page, text.replaceAll("\\s+", " ")));
      }
    }
    assertEquals(List.of(), found, "move it to the changelog");
  }

  private static List<String> matches(Pattern pattern, Path page, String text) {
    return pattern
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .map(match -> ROOT.relativize(page) + ": " + match)
        .toList();
  }

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String name : List.of("README.md", "CONTRIBUTING.md", "SECURITY.md", "deploy/README.md")) {
      pages.add(ROOT.resolve(name));
    }
    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
      files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
    }
    assertTrue(pages.size() > 40, "only " + pages.size() + " pages were found");
    return pages;
  }
}
