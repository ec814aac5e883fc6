package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the job of the tutorial. {@link KafkaNewcomerIT} also runs it. */
class TutorialTest {
  @TempDir Path scratch;

  @Test
  void theJobCompilesWithoutDeprecatedNamesAndHasTheTasksThatTheManualCounts() throws Exception {
    Path source = Files.writeString(scratch.resolve("StationTotals.java"), Tutorial.read().job());
    String[] options = {
      "-proc:none",
      "-Xlint:deprecation",
      "-Werror",
      "-cp",
      System.getProperty("java.class.path"),
      "-d",
      scratch.toString(),
      source.toString()
    };
    var errors = new ByteArrayOutputStream();
    int exitCode = ToolProvider.getSystemJavaCompiler().run(null, null, errors, options);
    assertEquals(0, exitCode, errors.toString(UTF_8));

    URL[] classes = {scratch.toUri().toURL()};
    try (var loader = new URLClassLoader(classes, getClass().getClassLoader())) {
      Job job =
          loader.loadClass(Tutorial.JOB_CLASS).asSubclass(Job.class).getConstructor().newInstance();
      var arguments = Map.of("kafka", "127.0.0.1:1", "database", "jdbc:postgresql://127.0.0.1:1/x");
      assertEquals(
          List.of("trips 2", "totals 2", "results 2"),
          JobDefinition.of(job, JobArguments.of(arguments)).graph().operators().stream()
              .map(operator -> operator.id() + " " + operator.parallelism())
              .toList());
    }
  }
}
