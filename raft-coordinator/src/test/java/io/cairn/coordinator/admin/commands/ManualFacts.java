package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares the text of the manual with facts that the code knows. Each check returns one line for
 * each contradiction. A statement that a check expects and does not find is a contradiction too, so
 * that rewording a page cannot switch a check off unnoticed.
 */
final class ManualFacts {
  static final String FORMATS = "docs/internals/formats.md";
  static final String CONFIGURATION = "docs/configuration.md";
  static final String PRODUCTION = "docs/production.md";
  static final String OPERATIONS = "docs/operations.md";
  static final String CHANGELOG = "CHANGELOG.md";

  private static final String VERSION = "(\\d+\\.\\d+\\.\\d+)";

  private final Map<String, String> pages = new TreeMap<>();
  private final List<String> wrong = new ArrayList<>();

  /** Takes the text of each page by its path. Links are reduced to their text. */
  ManualFacts(Map<String, String> markdown) {
    markdown.forEach(
        (page, text) -> pages.put(page, text.replaceAll("\\[([^\\]]*)]\\([^)]*\\)", "$1")));
  }

  List<String> contradictions() {
    return List.copyOf(wrong);
  }

  /**
   * Checks the table of format levels, and each sentence that gives the level of a release.
   *
   * @param releases the highest level of each release, including the one that is being developed
   */
  ManualFacts levelsOfReleases(Map<String, Integer> releases) {
    Map<String, Integer> listed = new HashMap<>();
    int last = 0;
    for (MatchResult row : levelRows()) {
      expect(FORMATS, "the level after " + last, last + 1, row.group(1));
      last = Integer.parseInt(row.group(1));
      listed.put(row.group(2), last);
    }
    expect(FORMATS, "the newest level", FormatLevel.NEWEST, Integer.toString(last));
    listed.forEach(
        (release, level) ->
            expect(FORMATS, "the level of " + release, releases.get(release), level.toString()));
    String ofRelease = VERSION + "\\s+has\\s+(?:format\\s+)?level\\s+(\\d+)";
    var unused = required(OPERATIONS, ofRelease);
    for (String page : pages.keySet()) {
      for (MatchResult said : found(page, ofRelease)) {
        expect(page, "the level of " + said.group(1), releases.get(said.group(1)), said.group(2));
      }
      for (MatchResult said : found(page, "`format \\d+ of (\\d+)`")) {
        expect(page, "the newest level in " + said.group(), FormatLevel.NEWEST, said.group(1));
      }
      for (MatchResult said : found(page, "(?:[Ff]ormat\\s+level\\s+|formatLevel: )(\\d+)")) {
        if (Integer.parseInt(said.group(1)) > FormatLevel.NEWEST) {
          wrong.add(page + ": there is no format level " + said.group(1));
        }
      }
    }
    String entry = "(?ms)^##? " + VERSION + "(?:(?!^#).)*?moves\\s+to\\s+format\\s+level\\s+(\\d+)";
    var unusedEntries = required(CHANGELOG, entry);
    for (String page : pages.keySet()) {
      for (MatchResult said : found(page, entry)) {
        expect(page, "the level of " + said.group(1), releases.get(said.group(1)), said.group(2));
      }
    }
    return this;
  }

  private static List<Class<?>> kinds(Class<?> events) {
    return events.isSealed()
        ? Arrays.stream(events.getPermittedSubclasses())
            .flatMap(each -> kinds(each).stream())
            .toList()
        : List.of(events);
  }

  /** Checks the levels that the manual gives for events and settings. */
  ManualFacts levelsOfFeatures() {
    Map<String, Integer> levels = new HashMap<>();
    for (Class<?> event : kinds(Event.class)) {
      levels.put(event.getSimpleName(), RequiredLevel.ofKind(event).level());
    }
    Arrays.stream(Setting.values()).forEach(one -> levels.put(one.shown(), one.level()));
    for (MatchResult row : levelRows()) {
      String names = "[Tt]he (?:events?|settings?) `(\\w+)`(?: and `(\\w+)`)?";
      for (MatchResult named : Pattern.compile(names).matcher(row.group(3)).results().toList()) {
        for (String name : Arrays.asList(named.group(1), named.group(2))) {
          // FormatRaised must be written while the cluster still has the level before it.
          if (name != null && !name.equals("FormatRaised")) {
            expect(FORMATS, "the level of " + name, levels.get(name), row.group(1));
          }
        }
      }
    }
    return this;
  }

  /** Checks that each setting has one row with its default, and the range if the row gives one. */
  ManualFacts defaults(Map<Setting, Long> defaults) {
    defaults.forEach(
        (setting, value) -> {
          List<String> rows = new ArrayList<>();
          String row = "(?m)^\\| `" + setting.shown() + "` \\| (-?[\\d,]+) \\|(.*)$";
          for (String page : pages.keySet()) {
            for (MatchResult said : found(page, row)) {
              rows.add(page);
              expect(page, "the default of " + setting.shown(), value, said.group(1));
              range(page, setting, said.group(2));
            }
          }
          if (rows.size() != 1) {
            wrong.add("the default of " + setting.shown() + " must stand once, and is in " + rows);
          }
        });
    return this;
  }

  private void range(String page, Setting setting, String meaning) {
    Pattern range = Pattern.compile("from (\\d[\\d,]*) (?:to (\\d[\\d,]*\\d|\\d)|on)");
    for (MatchResult said : range.matcher(meaning).results().toList()) {
      expect(page, "the minimum of " + setting.shown(), setting.least(), said.group(1));
      if (said.group(2) != null) {
        expect(page, "the maximum of " + setting.shown(), setting.most(), said.group(2));
      }
    }
  }

  /** Checks the rows of the table of limits, which are given by their first column. */
  ManualFacts limits(Map<String, Long> limits) {
    limits.forEach((name, value) -> number(PRODUCTION, "| " + name + " | # |", value));
    return this;
  }

  /** Checks the number that stands in the place of the # in a phrase of the page. */
  ManualFacts number(String page, String phrase, long value) {
    String pattern =
        Pattern.quote(phrase).replace(" ", "\\E\\s+\\Q").replace("#", "\\E(\\d+(?:,\\d{3})*)\\Q");
    List<MatchResult> places = found(page, pattern);
    if (places.isEmpty()) {
      wrong.add(page + " lacks the phrase '" + phrase + "'");
    }
    places.forEach(said -> expect(page, "'" + phrase + "'", value, said.group(1)));
    return this;
  }

  private List<MatchResult> levelRows() {
    return required(FORMATS, "(?m)^\\| (\\d+) \\| " + VERSION + "[^|]*\\|(.*)$");
  }

  private List<MatchResult> found(String page, String pattern) {
    return Pattern.compile(pattern).matcher(pages.getOrDefault(page, "")).results().toList();
  }

  private List<MatchResult> required(String page, String pattern) {
    List<MatchResult> found = found(page, pattern);
    if (found.isEmpty()) {
      wrong.add(page + " has nothing that matches " + pattern);
    }
    return found;
  }

  private void expect(String page, String fact, @Nullable Number known, String said) {
    if (known == null || known.longValue() != Long.parseLong(said.replace(",", ""))) {
      String truth =
          known == null ? "unknown" : String.format(Locale.ROOT, "%,d", known.longValue());
      wrong.add(page + ": " + fact + " is " + truth + " in the code, but " + said + " here");
    }
  }
}
