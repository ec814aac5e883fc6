package io.cairn.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tests that one call of Maven in CI selects.
 *
 * @param modules the directories of the modules that the call builds
 * @param classes a regular expression for the simple names of the classes
 * @param included a test needs one of these tags, unless the list is empty
 * @param excluded a test must have none of these tags
 */
record Stage(List<String> modules, String classes, List<String> included, List<String> excluded) {
  /** The names that Surefire and Failsafe select by default. */
  private static final String USUAL_NAMES = "(Test|IT).*|.*(Tests?|TestCase|IT|ITCase)";

  /**
   * Reads the stages from the scripts and the root POM. The stages that only repeat tests, with
   * more seeds or another Flink, are left out.
   */
  static List<Stage> all(Path root) throws IOException {
    return List.of(
        read(root, "run", "bench", "-P bench verify"),
        read(root, "run", "slow", "\\.ci/tests \"slow.*"),
        read(root, "run", "simulator", "\\.ci/tests simulator.*"),
        read(root, "lint", "lint", "-P lint .*"),
        read(root, "full", "full", "\\.ci/tests \"full.*"),
        read(root, "full", "full", "\\.ci/tests full -Dgroups=conformance.*"),
        read(root, "containers", "containers", "selection\\+?=.*"),
        read(root, "kubernetes", "kubernetes", "\\.ci/tests kubernetes.*"),
        read(root, "upgrade", "upgrade", "-P upgrade .*"));
  }

  /** As in Maven, the arguments of the call override the profile, which overrides the defaults. */
  private static Stage read(Path root, String script, String profileId, String call)
      throws IOException {
    String commands =
        Files.readString(root.resolve(".ci/" + script)).replaceAll("(?m)^ *#.*|\\\\\n", "");
    String arguments = String.join(" ", find("(" + call + ")", commands).toList());
    if (arguments.isEmpty()) {
      throw new IllegalStateException(
          ".ci/" + script + " has no call " + call + "; update Stage.all");
    }
    String pom = Files.readString(root.resolve("pom.xml")).replaceAll("(?s)<!--.*?-->", "");
    String settings =
        find("(?s)<profile>\\s*<id>" + profileId + "</id>(.*?)</profile>", pom)
                .findFirst()
                .orElseThrow()
            + pom.substring(0, pom.indexOf("<profiles>"));
    List<String> modules = find("-pl (\\S+)", arguments).toList();
    String names = String.join(",", find("-D(?:it\\.)?test=([\\w*,]+)", arguments).toList());
    return new Stage(
        modules.isEmpty() ? find("<module>(.+)</module>", settings).toList() : modules,
        names.isEmpty() ? USUAL_NAMES : names.replace("*", ".*").replace(',', '|'),
        tags("groups", arguments, settings),
        tags("cairn.excluded.tags", arguments, settings));
  }

  private static List<String> tags(String property, String arguments, String settings) {
    String alternatives = "([\\w-]+(?: \\| [\\w-]+)*)";
    return Stream.concat(
            find("-D" + property + "=" + alternatives, arguments),
            find("<" + property + ">" + alternatives, settings))
        .limit(1)
        .flatMap(value -> find("([\\w-]+)", value))
        .toList();
  }

  private static Stream<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
  }

  boolean selects(String module, String className, List<String> tags) {
    return modules.contains(module)
        && className.matches(classes)
        && (included.isEmpty() || !Collections.disjoint(included, tags))
        && Collections.disjoint(excluded, tags);
  }
}
