package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.logging.JobLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs through the real Log4j of Debian's packages, which must stay off Cairn's class path. */
@Tag("slow")
class Log4jHooksTest {
  private static final Path JARS = Path.of("/usr/share/java");
  private static final String LOG4J_2 = "org.apache.logging.log4j.LogManager";
  private static final String TRACE = "\njava.io.IOException: cause";
  private static final List<String> ALL =
      List.of("INFO info {}" + TRACE, "WARN warn {}" + TRACE, "ERROR fatal {}" + TRACE);

  @TempDir private Path resources;

  @Test
  void log4j1ReachesTheJobsLog() throws Exception {
    assertEquals(ALL, logWith("org.apache.log4j.LogManager", "log4j-1.2.jar"));
  }

  @Test
  void anAdapterWithTheNamesOfLog4j1LogsEachLineOnce() throws Exception {
    assertEquals(ALL, logWith("org.apache.log4j.LogManager", "log4j-over-slf4j.jar"));
  }

  @Test
  void log4j2ReachesTheJobsLog() throws Exception {
    assertEquals(ALL, logWith(LOG4J_2, "log4j-api.jar", "log4j-core.jar"));
  }

  @Test
  void aJobKeepsTheLevelAndTheFileOfItsOwnConfiguration() throws Exception {
    Path file = resources.resolve("own.log");
    Files.write(
        resources.resolve("log4j2.properties"),
        List.of(
            "rootLogger.level=WARN",
            "rootLogger.appenderRef.own.ref=own",
            "appender.own.name=own",
            "appender.own.type=File",
            "appender.own.fileName=" + file));
    assertEquals(ALL.subList(1, 3), logWith(LOG4J_2, "log4j-api.jar", "log4j-core.jar"));
    assertEquals("warn {}", Files.readAllLines(file).get(0));
  }

  private List<String> logWith(String factory, String... jars) throws Exception {
    List<Path> libraries = Stream.of(jars).map(JARS::resolve).toList();
    assertTrue(libraries.stream().allMatch(Files::exists), "run .ci/install to get " + libraries);
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (JobLines lines = JobLines.begin();
        JobClassLoader loader = new JobClassPath(resources, libraries).open(7)) {
      thread.setContextClassLoader(loader);
      var get = loader.loadClass(factory).getMethod("getLogger", String.class);
      IOException cause = new IOException("cause");
      cause.setStackTrace(new StackTraceElement[0]);
      for (String level : List.of("debug", "info", "warn", "fatal")) {
        get.getReturnType()
            .getMethod(level, Object.class, Throwable.class)
            .invoke(get.invoke(null, "com.example.Orders"), level + " {}", cause);
      }
      return lines.after(0).stream()
          .filter(line -> line.jobId() == 7)
          .map(line -> line.level() + " " + line.text())
          .toList();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
