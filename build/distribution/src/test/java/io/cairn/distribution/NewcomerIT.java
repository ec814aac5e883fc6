package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What somebody does on the first day, with an archive, Maven and an empty directory: a project,
 * its tests, a run in one process, a cluster, and an agent that dies.
 */
@Tag("slow")
class NewcomerIT {
  /** How often the text is in the input of the job on the cluster. */
  private static final int COPIES = 100;

  @TempDir private static Path scratch;

  @Test
  void fromTheArchiveToAJobThatIsExactAfterAKill() throws Exception {
    Installation cairn = Installation.unpack(scratch);
    Path project = scratch.resolve("page words");
    String printed =
        cairn.run(
            Map.of(),
            "job",
            "new",
            "page-words",
            "--package",
            "org.words",
            "--directory",
            project.toString());
    assertTrue(printed.contains("mvn package"), printed);
    try (MavenCache cache = MavenCache.open()) {
      cache.build(project);
    }
    assertTrue(
        Files.isRegularFile(
            project.resolve("target/surefire-reports/TEST-org.words.PageWordsTest.xml")));
    String text = Files.readString(cairn.directory().resolve("LICENSE"));
    runHere(cairn, project, text);
    Path gate = scratch.resolve("gate");
    Map<String, String> held =
        Map.of("CAIRN_JAVA_OPTS", "-Dcairn.failpoints=before-sink-commit:hold=" + gate);
    try (DevCluster cluster = DevCluster.start(cairn, scratch.resolve("dev.txt"), held, "file")) {
      killAnAgent(cluster, project, text, gate);
    }
  }

  /** As an editor would start it. */
  private static void runHere(Installation cairn, Path project, String text) throws Exception {
    Path input = Files.writeString(project.resolve("some text.txt"), text);
    String libraries = cairn.directory().resolve("lib") + "/*";
    Jvm editor = Jvm.plain().classPath("target/classes:target/test-classes:" + libraries);
    String unused =
        Launch.of(editor.command("org.words.RunHere", List.of(input.toString())))
            .in(project)
            .run(Duration.ofMinutes(1))
            .requireSuccess();
    assertEquals(count(text, 1), results(project.resolve("target/output")));
  }

  /** The sink commits nothing until the gate exists, so the job cannot end before the kill. */
  private static void killAnAgent(DevCluster cluster, Path project, String text, Path gate)
      throws Exception {
    Path input = Files.writeString(scratch.resolve("much text.txt"), text.repeat(COPIES));
    Path output = scratch.resolve("words");
    String unused =
        cluster.run(
            "job",
            "submit",
            project.resolve("target/page-words.jar").toString(),
            "--class",
            "org.words.PageWords",
            "--name",
            "words",
            "--interval",
            "500",
            "--set",
            "input=" + input,
            "--set",
            "output=" + output);
    cluster.until(() -> cluster.admin().job("words").info().counts().completed() > 0);
    assertTrue(cluster.run("checkpoint", "list", "words").contains("COMPLETED"));
    cluster.kill(agentOfTheSink(cluster.admin().job("words").info()));
    Files.createFile(gate);
    cluster.until(() -> cluster.admin().job("words").info().state().equals("FINISHED"));
    assertTrue(cluster.admin().job("words").info().attempt() > 1, "the kill has hit the job");
    assertTrue(cluster.run("job", "show", "words").contains("FINISHED"));
    assertEquals(count(text, COPIES), results(output));
    // Only the leader has these lines, and the command finds it.
    cluster.until(() -> cluster.run("job", "logs", "words").contains("the input has ended"));
  }

  private static String agentOfTheSink(JobInfo job) {
    for (JobInfo.Task task : job.placement()) {
      if (task.operator().equals("results")) {
        return task.agent();
      }
    }
    throw new AssertionError("the sink is not placed: " + job);
  }

  private static Map<String, Long> count(String text, long times) {
    Map<String, Long> words = new TreeMap<>();
    for (String word : text.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+", -1)) {
      if (!word.isEmpty()) {
        words.merge(word, times, Long::sum);
      }
    }
    return words;
  }

  private static Map<String, Long> results(Path output) throws IOException {
    Map<String, Long> words = new TreeMap<>();
    try (Stream<Path> files = Files.list(output.resolve("committed"))) {
      for (Path file : files.toList()) {
        for (String line : Files.readAllLines(file, UTF_8)) {
          int space = line.indexOf(' ');
          words.merge(line.substring(0, space), Long.valueOf(line.substring(space + 1)), Long::sum);
        }
      }
    }
    return words;
  }
}
