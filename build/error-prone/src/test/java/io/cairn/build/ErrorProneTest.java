package io.cairn.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.build.ErrorProne.Code;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fails the build for each warning of Error Prone or NullAway, in any module. */
class ErrorProneTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /** {@code .ci/lint} writes it for each module. */
  private static final String CLASS_PATH = "target/test.classpath";

  /** The modules of the root POM; those of a profile only if {@code .ci/lint} has built them. */
  static List<String> modules() throws IOException {
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    int profiles = pom.indexOf("<profiles>");
    return Pattern.compile("<module>(.+)</module>")
        .matcher(pom)
        .results()
        .filter(
            m -> m.start() < profiles || Files.exists(ROOT.resolve(m.group(1)).resolve(CLASS_PATH)))
        .map(module -> module.group(1))
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @MethodSource("modules")
  void mainCodeHasNoFindings(String module) throws IOException {
    assertNoFindings(ROOT.resolve(module), Code.MAIN, "src/main/java", "target/generated-sources");
  }

  @ParameterizedTest
  @MethodSource("modules")
  void testCodeHasNoFindings(String module) throws IOException {
    assertNoFindings(ROOT.resolve(module), Code.TEST, "src/test/java");
  }

  @Test
  void bothToolsFindPlantedBugs(@TempDir Path directory) throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("Planted.java"),
            """
            package io.cairn.planted;

            class Planted {
              String nothing() {
                return null;
              }

              boolean same(String one, String other) {
                return one == other;
              }
            }
            """);
    String ofMain = ErrorProne.findings(Code.MAIN, List.of(source), directory.toString());
    assertTrue(ofMain.contains("[NullAway]"), ofMain);
    String ofTest = ErrorProne.findings(Code.TEST, List.of(source), directory.toString());
    assertTrue(ofTest.contains("[ReferenceEquality]"), ofTest);
  }

  private static void assertNoFindings(Path module, Code code, String... directories)
      throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String directory : directories) {
      if (Files.isDirectory(module.resolve(directory))) {
        try (Stream<Path> files = Files.walk(module.resolve(directory))) {
          files.filter(file -> file.toString().endsWith(".java")).sorted().forEach(sources::add);
        }
      }
    }
    if (sources.isEmpty()) {
      return;
    }
    assertTrue(
        Files.exists(module.resolve(CLASS_PATH)),
        () -> module + " has no " + CLASS_PATH + "; run .ci/lint");
    String libraries = Files.readString(module.resolve(CLASS_PATH)).strip();
    String classPath = module.resolve("target/classes") + File.pathSeparator + libraries;
    assertEquals("", ErrorProne.findings(code, sources, classPath));
  }
}
