package io.cairn.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.tree.MethodTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fails if neither {@code .ci/run} nor {@code .ci/full} selects some test of the repository. */
class StagesTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final String SOURCES = "src/test/java";

  /** Stands for the tests that a class inherits from another module, such as Flink's suites. */
  private static final String INHERITED = "*";

  @Test
  void everyTestBelongsToAStage() throws IOException {
    List<Path> modules = modulesIn(ROOT.toFile()).sorted().toList();
    assertTrue(modules.contains(ROOT.resolve("flink/conformance")), modules::toString);
    List<String> listed = Files.readAllLines(ROOT.resolve(".ci/skips.txt"));
    List<String> lost = new ArrayList<>();
    for (Path directory : modules) {
      String module = ROOT.relativize(directory).toString();
      unselected(module, directory.resolve(SOURCES)).stream()
          .filter(test -> !listed.contains(test.replaceFirst("#.*", "#*")))
          .forEach(test -> lost.add(module + ": " + test));
    }
    assertTrue(
        lost.isEmpty(),
        "No stage of CI selects these tests. Change their name, tag or module, as"
            + " docs/internals/testing.md describes:\n"
            + String.join("\n", lost));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          storage | class NewCheck { @Test void a() {} }
          storage | class NewTest { @Test private void a() {} }
          storage | class NewTest { class Inner { @Test void a() {} } }
          storage | import org.junit.Test; class NewTest { @Test public void a() {} }
          storage | abstract class NewScenario { @Test void a() {} }
          storage | class OldTest { @Test void a() {} } class Variant extends OldTest {}
          chaos-tests | @Tag("kubernetes") class NewIT { @Test void a() {} }
          chaos-tests | @Tag("upgrade") class NewIT { @Nested class Inner { @Test void a() {} } }
          chaos-tests | @Tag("full") class NewIT { @Tag("containers") @Test void a() {} }
          benchmarks | @Tag("slow") class NewTest { @Test void a() {} }
          benchmarks/flink | class NewTest { @Test void a() {} }
          flink/distribution-tests | class NewIT { @ParameterizedTest void a(int i) {} }
          flink/planner-tests | class NewTest extends SuiteOfFlink {}
          """)
  void aPlantedTestWithoutAStageIsFound(String module, String source, @TempDir Path directory)
      throws IOException {
    Files.writeString(directory.resolve("Planted.java"), source);
    assertEquals(1, unselected(module, directory).size());
  }

  /** Looks at the directories, so that it also finds a module that no POM names. */
  private static Stream<Path> modulesIn(File directory) {
    Stream<Path> below =
        Stream.of(directory.listFiles(File::isDirectory))
            .filter(each -> !each.getName().matches("\\..*|src|target"))
            .flatMap(StagesTest::modulesIn);
    return new File(directory, SOURCES).isDirectory()
        ? Stream.concat(Stream.of(directory.toPath()), below)
        : below;
  }

  /** Returns {@code CLASS#METHOD} for each test in these sources that no stage selects. */
  private static List<String> unselected(String module, Path sources) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(sources)) {
      files = all.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
    List<TestClass> classes = files.isEmpty() ? List.of() : TestClass.parse(files);
    Search search = new Search(module, classes, Stage.all(ROOT));
    List<String> lost = new ArrayList<>();
    for (TestClass each : classes) {
      for (MethodTree test : each.tests()) {
        Stream<TestClass> without =
            each.isCallable(test)
                ? search.withoutStage(each, TestClass.tagsOf(test.getModifiers()).toList())
                : Stream.of(each);
        without.forEach(one -> lost.add(one.name() + "#" + test.getName()));
      }
      if (each.tree().getExtendsClause() != null
          && each.name().matches("\\w+(Test|IT)")
          && classes.stream().noneMatch(each::inheritsDirectlyFrom)) {
        search.withoutStage(each, List.of()).forEach(one -> lost.add(one.name() + "#" + INHERITED));
      }
    }
    return lost;
  }

  private record Search(String module, List<TestClass> classes, List<Stage> stages) {
    /** Returns those of a class and its subclasses in which a test with these tags never runs. */
    Stream<TestClass> withoutStage(TestClass owner, List<String> tagsSoFar) {
      List<String> tags = Stream.concat(tagsSoFar.stream(), owner.tags()).toList();
      List<TestClass> subclasses =
          classes.stream()
              .filter(each -> !each.equals(owner) && each.inheritsDirectlyFrom(owner))
              .toList();
      boolean runs =
          owner.isAbstract()
              ? !subclasses.isEmpty()
              : owner.isFound()
                  && stages.stream()
                      .anyMatch(stage -> stage.selects(module, owner.outermostName(), tags));
      return Stream.concat(
          runs ? Stream.empty() : Stream.of(owner),
          subclasses.stream().flatMap(each -> withoutStage(each, tags)));
    }
  }
}
