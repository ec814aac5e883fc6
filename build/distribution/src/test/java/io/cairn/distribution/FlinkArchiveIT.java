package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Flink jobs with nothing but the archive, Java, and an installation of Flink. */
@Tag("slow")
class FlinkArchiveIT {
  /** Flink's jars, and the libraries that its distribution has inside of {@code flink-dist}. */
  private static final Pattern OF_FLINK =
      Pattern.compile(
          "flink-.*|(kryo|minlog|reflectasm|objenesis|javassist|snappy-java|lz4-java|jsr305|icu4j"
              + "|RoaringBitmap|snakeyaml-engine"
              + "|commons-(cli|codec|collections|compress|io|lang3|math3|text))-\\d.*");

  private static final String SCRIPT =
      """
      SET 'table.dml-sync' = 'true';
      CREATE TABLE numbers (n INT) WITH ('connector' = 'datagen', 'fields.n.kind' = 'sequence',
        'fields.n.start' = '1', 'fields.n.end' = '3');
      CREATE TABLE squares (n INT, square INT, word STRING)
        WITH ('connector' = 'filesystem', 'path' = '%s', 'format' = 'csv');
      INSERT INTO squares SELECT n, n * n, 'x' FROM numbers WHERE CHAR_LENGTH('é;') = 2;
      """;

  @TempDir private Path scratch;

  @Test
  void aSqlFileRunsOnACluster() throws Exception {
    Installation cairn = Installation.unpack(scratch);
    Path output = scratch.resolve("squares");
    String text = "\uFEFF" + SCRIPT.formatted(output.toUri()).replace("\n", "\r\n");
    Path script = Files.writeString(scratch.resolve("squares.sql"), text, UTF_16LE);
    Map<String, String> flink = Map.of("FLINK_HOME", installFlink().toString());
    try (DevCluster cluster = DevCluster.start(cairn, scratch.resolve("dev.txt"), flink, "file")) {
      String printed = cluster.run("flink", "sql", script.toString(), "-p", "2");

      assertTrue(printed.contains("job-1 insert-into-squares is FINISHED"), printed);
      assertTrue(printed.contains("no effect on Cairn: rest.port\n"), printed);
      assertEquals(List.of("1,1,x", "2,4,x", "3,9,x"), lines(output));
    }
  }

  private Path installFlink() throws IOException {
    Path home = scratch.resolve("flink");
    Path lib = Files.createDirectories(home.resolve("lib"));
    for (Path jar : classPath().filter(one -> OF_FLINK.matcher(name(one)).matches()).toList()) {
      Files.copy(jar, lib.resolve(name(jar)));
    }
    Path settings = Files.createDirectory(home.resolve("conf")).resolve("config.yaml");
    Files.writeString(settings, "rest:\n  port: 8081\n");
    return home;
  }

  private static Stream<Path> classPath() {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(System.getProperty("java.class.path"))
        .map(Path::of);
  }

  /** Returns the committed lines. Flink's file sink hides the others. */
  private static List<String> lines(Path directory) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path part : files.filter(file -> name(file).startsWith("part-")).toList()) {
        lines.addAll(Files.readAllLines(part));
      }
    }
    return lines.stream().sorted().toList();
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
