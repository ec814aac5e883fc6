package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.servers.junit.FailedTestLogs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs tests that fail, and that know nothing of the extension, and looks at what they leave. */
final class FailedTestLogsTest {
  private static final Duration BOUND = Duration.ofSeconds(60);
  private static final String ON_PURPOSE = "It fails on purpose; the enclosing test runs it.";

  @TempDir Path kept;

  private static void say(String name, String words, Path directory) throws IOException {
    Launch.of("echo", words).start(name, directory.resolve(name + ".log")).awaitSuccess(BOUND);
  }

  /** Starts a process of its own, as {@code cairn dev} does. */
  static final class Parent {
    public static void main(String[] args) throws IOException {
      say("grandchild", "from below", Path.of(args[0]));
    }
  }

  @Disabled(ON_PURPOSE)
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static final class Tests {
    @TempDir Path directory;

    @BeforeAll
    static void startWhatAllShare(@TempDir Path shared) throws IOException {
      say("shared", "of the class", shared);
    }

    @Test
    void aPasses() throws IOException {
      say("other", "of a test that passes", directory);
    }

    @Test
    void bFails() throws Exception {
      say("c1", "first start", directory);
      say("c1", "second start", directory);
      Files.delete(directory.resolve("c1.log")); // as a cluster does when it is closed
      say("c1", "another cluster", directory);
      Jvm.plain().quick(32).launch(Parent.class, directory.toString()).run(BOUND).requireSuccess();
      fail("on purpose");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void cFailsOnce(boolean passes) throws IOException {
      say("a1", "passes: " + passes, directory);
      assertTrue(passes);
    }

    @TestFactory
    DynamicTest dIsDynamic() {
      return DynamicTest.dynamicTest(
          "fails",
          () -> {
            say("a2", "dynamic", directory);
            fail("on purpose");
          });
    }
  }

  @Disabled(ON_PURPOSE)
  static final class BrokenSetUp {
    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
      say("c1", "cannot start", directory);
      fail("on purpose");
    }

    @Test
    void neverRuns() {}
  }

  @Test
  void eachFailedTestKeepsItsOwnLogsAndThoseOfItsClass() throws IOException {
    String printed = run(Tests.class);
    Map<String, String> files = keptFiles();
    // Process ids decide which of the two is numbered, and they may wrap around.
    assertEquals(
        Set.of("first start\nsecond start\n", "another cluster\n"),
        Set.of(files.remove("Tests.bFails/c1.log"), files.remove("Tests.bFails/c1-2.log")));
    assertEquals(
        Map.of(
            "Tests.bFails/shared.log",
            "of the class\n",
            "Tests.bFails/grandchild.log",
            "from below\n",
            "Tests.cFailsOnce-2/shared.log",
            "of the class\n",
            "Tests.cFailsOnce-2/a1.log",
            "passes: false\n",
            "Tests.dIsDynamic-1/shared.log",
            "of the class\n",
            "Tests.dIsDynamic-1/a2.log",
            "dynamic\n"),
        files);
    assertTrue(printed.contains("are in " + kept.resolve("Tests.bFails")), printed);
    assertTrue(printed.contains(getClass().getName() + "*-output.txt"), printed);
  }

  @Test
  void aFailedSetUpKeepsItsLogs() throws IOException {
    String printed = run(BrokenSetUp.class);
    assertEquals(Map.of("BrokenSetUp/c1.log", "cannot start\n"), keptFiles());
    assertTrue(printed.contains("are in " + kept.resolve("BrokenSetUp")), printed);
  }

  /** Returns the stack traces of the failures, which Maven would print. */
  private String run(Class<?> tests) {
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
                .configurationParameter("junit.jupiter.conditions.deactivate", "*Disabled*")
                .configurationParameter(FailedTestLogs.DIRECTORY, kept.toString())
                .build(),
            results);
    StringWriter printed = new StringWriter();
    for (TestExecutionSummary.Failure failure : results.getSummary().getFailures()) {
      failure.getException().printStackTrace(new PrintWriter(printed));
    }
    return printed.toString();
  }

  private Map<String, String> keptFiles() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(kept)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(kept.relativize(file).toString(), Files.readString(file));
      }
    }
    return files;
  }
}
