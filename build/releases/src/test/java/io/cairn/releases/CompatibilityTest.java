package io.cairn.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A job that was written for any release with users compiles and links with this build. */
class CompatibilityTest {
  /**
   * What a later release has broken for the sources of an earlier one, and cannot be taken back.
   * 0.3.0 declared an {@code IOException} on these methods. Without it, a source for 0.3.0 that
   * catches the exception would not compile. Jars of both releases link.
   */
  private static final Map<String, List<String>> BROKEN_BY_A_LATER_RELEASE =
      Map.of(
          "0.2.0",
          List.of(
              "io.cairn.formats.Csv.begin(java.io.OutputStream):"
                  + " METHOD_NOW_THROWS_CHECKED_EXCEPTION",
              "io.cairn.formats.JsonLines.begin(java.io.OutputStream):"
                  + " METHOD_NOW_THROWS_CHECKED_EXCEPTION"));

  /**
   * Declarations that were public in a release, but of no use to a job. No signature of the API and
   * no connector has named the first package. A plan that is constructed by hand cannot be run.
   */
  private static final List<String> NEVER_OFFERED =
      List.of("io.cairn.encoding.octets.", "io.cairn.api.JobPlan(");

  /** {@code bin/release} commits this file as the baseline of the new release. */
  private static final Path CURRENT = Path.of("target/api.jar");

  /**
   * Leaves out the BOM itself, the former name of {@code cairn-testing}, and {@code
   * cairn-flink-1.20}, whose API is compiled from the sources of {@code cairn-flink}.
   */
  private static final Pattern MANAGED =
      Pattern.compile("<artifactId>(cairn-(?!bom<|task-agent<|flink-1\\.20<).+)</");

  @BeforeAll
  static void writeTheCurrentApi() throws IOException {
    Files.write(CURRENT, Api.current().toJar());
  }

  @ParameterizedTest
  @MethodSource("io.cairn.releases.Release#all")
  void theJobsOfAReleaseStillCompileAndLink(Release release) throws IOException {
    List<String> found =
        Incompatibilities.between(
                Files.readAllBytes(release.baseline()), Files.readAllBytes(CURRENT))
            .stream()
            .filter(line -> NEVER_OFFERED.stream().noneMatch(line::startsWith))
            .toList();

    assertEquals(
        BROKEN_BY_A_LATER_RELEASE.getOrDefault(release.version(), List.of()),
        found,
        () ->
            "These changes break jobs of "
                + release.version()
                + ". Keep the old declaration beside the new one.\n"
                + String.join("\n", found)
                + "\n");
  }

  @Test
  void everyBaselineBelongsToAListedRelease() throws IOException {
    try (Stream<Path> baselines = Files.list(Release.BASELINES)) {
      assertEquals(
          Release.all().stream().map(Release::baseline).sorted().toList(),
          baselines.sorted().toList());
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
