package io.cairn.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A job that was written for the last release compiles and links with this build. */
class CompatibilityTest {
  /**
   * What this release breaks on purpose, apart from the names that the last one has deprecated. The
   * manual of the last release shows none of it, or the changelog has the upgrade step.
   */
  private static final Path INTENDED = Path.of("intended-breaks.txt");

  /** {@code bin/release} commits this file as the baseline of the new release. */
  private static final Path CURRENT = Path.of("target/api.jar");

  /**
   * Leaves out the BOM itself, and {@code cairn-flink-1.20}, whose API is compiled from the sources
   * of {@code cairn-flink}.
   */
  private static final Pattern MANAGED =
      Pattern.compile("<artifactId>(cairn-(?!bom<|flink-1\\.20<).+)</");

  @BeforeAll
  static void writeTheCurrentApi() throws IOException {
    Files.write(CURRENT, Api.current().toJar());
  }

  @Test
  void theJobsOfTheLastReleaseStillCompileAndLink() throws IOException {
    Api last = new Api();
    last.add(Release.last().baseline(), List.of("io.cairn"));
    List<String> found =
        Incompatibilities.between(last.withoutDeprecated().toJar(), Files.readAllBytes(CURRENT));

    assertEquals(
        String.join(
            "\n",
            Files.readAllLines(INTENDED).stream().filter(line -> !line.startsWith("#")).toList()),
        String.join("\n", found),
        "keep what the last manual shows, or give the changelog an upgrade step; then list each"
            + " break in "
            + INTENDED);
  }

  @Test
  void onlyTheLastReleaseHasABaseline() throws IOException {
    try (Stream<Path> baselines = Files.list(Release.BASELINES)) {
      assertEquals(List.of(Release.last().baseline()), baselines.sorted().toList());
    }
  }

  @Test
  void everyArtifactOfTheBomIsCompared() throws IOException {
    List<String> managed =
        MANAGED
            .matcher(Files.readString(Path.of("../bom/pom.xml")))
            .results()
            .map(artifact -> artifact.group(1))
            .toList();
    List<String> compared = Artifact.ALL.stream().map(Artifact::artifactId).toList();

    assertTrue(managed.contains("cairn-job-api"), () -> "the BOM was not understood: " + managed);
    assertTrue(compared.containsAll(managed), () -> "add to Artifact.ALL each of " + managed);
  }
}
