package io.cairn.cli.changes;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Picks the job's jar from the jars that the user named. A build produces several jars, and a
 * pattern such as {@code target/job-*.jar} matches them all.
 */
public final class TypedJars {
  /**
   * Matches the additional jars that build tools produce, such as those with sources or Javadoc.
   */
  private static final Pattern BESIDE =
      Pattern.compile("-(sources|javadoc|tests|test-sources)\\.jar$|/original-[^/]*$");

  private TypedJars() {}

  /**
   * Returns the jar that contains the job's classes.
   *
   * @throws CliException if there is not exactly one candidate
   */
  public static Path chosen(List<Path> typed) {
    List<Path> meant =
        typed.size() == 1
            ? typed
            : typed.stream().filter(jar -> !BESIDE.matcher(jar.toString()).find()).toList();
    if (meant.size() != 1) {
      throw new CliException(
          ExitCode.USAGE,
          "a job has exactly one jar; which of these is the job's jar: "
              + typed.stream().map(Path::toString).collect(Collectors.joining(" "))
              + "?");
    }
    return meant.get(0);
  }
}
