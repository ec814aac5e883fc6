package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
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
  /**
   * Five seconds of one core, which is a minute beside other clusters. It is doubled where the
   * agents are done before one can be killed.
   */
  private static final int COPIES = 1_000;

  @TempDir private static Path scratch;

  @Test
  void fromTheArchiveToAJobThatIsExactAfterAKill() throws Exception {
    Installation cairn = Installation.unpack(scratch);
    Path project = scratch.resolve("page words");
    String said =
        cairn.run(
            Map.of(),
            "job",
            "new",
            "page-words",
            "--package",
            "org.words",
            "--directory",
            project.toString());
    assertTrue(said.contains("mvn package"), said);
    try (MavenCache cache = MavenCache.open()) {
      cache.build(project);
    }
    assertTrue(
        Files.isRegularFile(
            project.resolve("target/surefire-reports/TEST-org.words.PageWordsTest.xml")));
    String text = Files.readString(cairn.directory().resolve("LICENSE"));
    runHere(cairn, project, text);
    Path java = Path.of(System.getProperty("java.home"));
    try (DevCluster cluster = DevCluster.start(cairn, scratch.resolve("dev.txt"), java, "file")) {
      killAnAgent(cluster, project, text);
    }
  }

  /** As an editor would start it. */
  private static void runHere(Installation cairn, Path project, String text) throws Exception {
    Path input = Files.writeString(project.resolve("some text.txt"), text);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-cp");
    command.add("target/classes:target/test-classes:" + cairn.directory().resolve("lib") + "/*");
    command.addAll(List.of("org.words.RunHere", input.toString()));
    Process run =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(scratch.resolve("here.txt").toFile())
            .start();
    assertTrue(run.waitFor(60, TimeUnit.SECONDS), "it does not end");
    assertEquals(0, run.exitValue(), Files.readString(scratch.resolve("here.txt")));
    assertEquals(count(text, 1), results(project.resolve("target/output")));
  }

  private static void killAnAgent(DevCluster cluster, Path project, String text) throws Exception {
    int copies = COPIES;
    while (!killedWhileItRan(cluster, project, text, copies)) {
      copies *= 2;
    }
    String name = name(copies);
    cluster.until(
        () -> {
          String shown = cluster.run("job", "show", name);
          assertTrue(shown.contains("FINISHED"), shown); // told if it never ends
          return true;
        });
    assertEquals(count(text, copies), results(scratch.resolve(name)));
    cluster.until(() -> cluster.run("job", "logs", name).contains("the input has ended"));
  }

  private static boolean killedWhileItRan(DevCluster cluster, Path project, String text, int copies)
      throws Exception {
    Path input = scratch.resolve("much text.txt");
    try (Writer out = Files.newBufferedWriter(input)) {
      for (int i = 0; i < copies; i++) {
        out.write(text);
      }
    }
    String name = name(copies);
    String unused =
        cluster.run(
            "job",
            "submit",
            project.resolve("target/page-words.jar").toString(),
            "--class",
            "org.words.PageWords",
            "--name",
            name,
            "--interval",
            "500",
            "--set",
            "input=" + input,
            "--set",
            "output=" + scratch.resolve(name));
    cluster.until(() -> cluster.run("checkpoint", "list", name).contains("COMPLETED"));
    if (isFinished(cluster, name)) {
      return false;
    }
    cluster.kill("a1");
    return true;
  }

  private static String name(int copies) {
    return "words-" + copies;
  }

  private static boolean isFinished(DevCluster cluster, String name) throws Exception {
    StringBuilder shown = new StringBuilder();
    cluster.until(() -> !shown.append(cluster.run("job", "show", name)).isEmpty());
    return shown.toString().contains("FINISHED");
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
