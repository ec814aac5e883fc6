package io.cairn.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps sleeps, spins and clocks out of the tests of {@code mvn verify}. */
class RealTimeTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  @ParameterizedTest
  @MethodSource("io.cairn.build.ErrorProneTest#modules")
  void onlyTestsWithATagUseRealTime(String module) {
    Path classes = ROOT.resolve(module).resolve("target/test-classes");
    assertTrue(
        Files.isDirectory(classes) || !Files.exists(ROOT.resolve(module).resolve("src/test/java")),
        "the tests of " + module + " are not compiled; run .ci/lint");
    Set<String> findings = findingsIn(classes);
    assertTrue(
        findings.isEmpty(),
        "These tests depend on the machine's speed. Give each a virtual clock or a forced order,"
            + " let it wait for a condition with the module's Await, or tag it \"slow\":\n"
            + String.join("\n", findings));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | class A { @Test void a() throws Exception { Thread.sleep(1); } }
          1 | class A { @Test void a() { b(); } void b() { System.nanoTime(); } }
          1 | class A { @Test void a() { Runnable r = () -> java.time.Instant.now(); } }
          1 | class A { @Test void a() { java.util.function.LongSupplier c = System::nanoTime; } }
          1 | class A { long begun = System.currentTimeMillis(); @Test void a() {} }
          1 | class A { @BeforeEach void b() { Thread.onSpinWait(); } @Test void a() {} }
          1 | class A { @Test void a() { new Object() { public void b() { Thread.yield(); } }; } }
          1 | class A { @Test void a() { var b = B.class; } } class B { B() { Thread.yield(); } }
          1 | abstract class A { @Test void a() { System.nanoTime(); } } class B extends A {}
          1 | class A { @Test void a() { Assertions.assertTimeout(null, () -> {}); } }
          0 | class A { @Test void a() {} @Tag("slow") @Test void b() { System.nanoTime(); } }
          0 | @Tag("slow") class A { @Nested class B { @Test void a() { System.nanoTime(); } } }
          0 | class A { @Test void a() { new Await(); } } class Await { { System.nanoTime(); } }
          """)
  void aPlantedUseOfRealTimeIsFound(int expected, String source, @TempDir Path directory)
      throws IOException {
    Path file =
        Files.writeString(directory.resolve("A.java"), "import org.junit.jupiter.api.*;" + source);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()));
    assertEquals(expected, findingsIn(directory).size(), findingsIn(directory)::toString);
  }

  private static Set<String> findingsIn(Path classes) {
    return new RealTimeSearch(new ClassFileImporter().importPath(classes)).findings();
  }
}
