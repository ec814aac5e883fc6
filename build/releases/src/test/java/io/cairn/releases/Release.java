package io.cairn.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release that has users: one line of {@code releases.txt}. */
record Release(String version) {
  /** The directory with the jar of the last release. */
  static final Path BASELINES = Path.of("api");

  private static final Pattern LINE = Pattern.compile("(\\d+\\.\\d+\\.\\d+) [0-9a-f]{40} \\d+");

  /** Returns the last release, whose jobs must keep working. */
  static Release last() throws IOException {
    return Files.readAllLines(Path.of("releases.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(Release::parse)
        .reduce((older, newer) -> newer)
        .orElseThrow();
  }

  private static Release parse(String line) {
    Matcher columns = LINE.matcher(line);
    if (!columns.matches()) {
      throw new IllegalArgumentException(
          "releases.txt has the line '" + line + "'; write a version, a whole commit and a level");
    }
    return new Release(columns.group(1));
  }

  /** Returns the jar with the API of this release, as {@link Api#toJar} wrote it. */
  Path baseline() {
    return BASELINES.resolve(version + ".jar");
  }
}
