package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Two Flink jobs for the chart's values, a jar and a SQL script. Each writes a line for each
 * number: the number, how many numbers with its remainder of 5 it has seen, and the job's version.
 *
 * @param volume the directory that the pods have as {@code /shared}
 */
record ChartFlinkJobs(Path volume) {
  private static final List<String> JOBS = List.of("tally", "counts");
  private static final int KEYS = 5;

  /** The module whose build has fetched Flink, and has compiled the program. */
  private static final Path FLINK_TESTS = Path.of("../flink/tests/target");

  /** Matches the jars that take the place of Flink's distribution. */
  private static final Pattern OF_FLINK =
      Pattern.compile(
          "(flink-(?!examples|test-utils|statebackend).*|kryo|minlog|reflectasm|objenesis|javassist"
              + "|snappy-java|lz4-java|icu4j|snakeyaml-engine|scala-(library|reflect)"
              + "|commons-(cli|codec|collections|compress|io|lang3|math3|text))-[\\d.-]+jar");

  /** Writes the context for an image with Flink and the program. */
  static void writeImage(Path context) throws IOException {
    Path lib = Files.createDirectories(context.resolve("lib"));
    for (String entry :
        Files.readString(FLINK_TESTS.resolve("flink.classpath")).strip().split(":", -1)) {
      String name = new File(entry).getName();
      if (OF_FLINK.matcher(name).matches()) {
        Files.copy(Path.of(entry), lib.resolve(name));
      }
    }
    var unused =
        JobJar.pack(context.resolve("tally.jar"), List.of(FLINK_TESTS.resolve("test-classes")));
    Files.writeString(
        context.resolve("Dockerfile"),
        "FROM cairn-base\nCOPY lib /opt/flink/lib\nCOPY tally.jar /app/\n");
  }

  static String values(int version, boolean dropsState) {
    return """
        commands: {resources: {limits: {memory: 2Gi}}}
        jobs:
          tally:
            image: flink:1
            jar: /app/tally.jar
            class: io.cairn.flink.Tally
            flink:
              arguments: ["file:///shared/tally", "%1$d"]
              settings: {execution.checkpointing.interval: 1s}
              allowNonRestoredState: %2$b
          counts:
            image: flink:1
            sql: |
              SET 'execution.checkpointing.interval' = '1s';
              CREATE TABLE numbers (id BIGINT, pt AS PROCTIME()) WITH ('connector' = 'datagen',
                'rows-per-second' = '100', 'fields.id.kind' = 'sequence',
                'fields.id.start' = '0', 'fields.id.end' = '200000');
              CREATE TABLE lines (id BIGINT, n BIGINT, version STRING) WITH (
                'connector' = 'filesystem', 'path' = 'file:///shared/counts', 'format' = 'csv',
                'sink.rolling-policy.file-size' = '1 kb');
              INSERT INTO lines SELECT id, COUNT(id) OVER (PARTITION BY MOD(id, 5) ORDER BY pt
                ROWS UNBOUNDED PRECEDING), 'v%1$d' FROM numbers;
        """
        .formatted(version, dropsState);
  }

  /** Waits until both jobs have committed further lines of a version. */
  void awaitMoreOf(int version) {
    for (String job : JOBS) {
      long before = count(job, version);
      Await.until(
          KubernetesNode.BOUND,
          () -> count(job, version) > before + 300,
          () -> "more output of version " + version + " of " + job);
    }
  }

  private long count(String job, int version) {
    return committed(volume.resolve(job)).stream()
        .filter(line -> line.endsWith("v" + version))
        .count();
  }

  /**
   * Checks that each number is there once with the right count, and returns the number of lines.
   */
  int assertExact() {
    int all = 0;
    for (String job : JOBS) {
      List<String> lines = committed(volume.resolve(job));
      lines.sort(Comparator.comparing(line -> Long.parseLong(line.replaceFirst(",.*", ""))));
      for (int number = 0; number < lines.size(); number++) {
        assertEquals(
            number + "," + (number / KEYS + 1), lines.get(number).replaceFirst(",v.$", ""), job);
      }
      all += lines.size();
    }
    return all;
  }

  private static List<String> committed(Path directory) {
    List<String> lines = new ArrayList<>();
    for (File entry : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
      try {
        if (entry.isDirectory()) {
          lines.addAll(committed(entry.toPath()));
        } else if (entry.getName().startsWith("part-")) {
          lines.addAll(Files.readAllLines(entry.toPath()));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return lines;
  }
}
