package io.cairn.flink.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.flink.ClassPaths;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.distribution.Installation.Program;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.launch.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a pipeline of Apache Beam through Beam's runner for Flink, on Cairn and on Flink. */
@Tag("full")
class BeamIT {
  /** This many files span all sliding windows and timers that were open at a kill. */
  private static final int FILES_BETWEEN_KILLS = 6;

  @TempDir private Path directory;

  @Test
  void aPipelineGivesFlinksOutputThroughKillsOfTheLeaderAndOfEachAgent() throws Exception {
    Installation installed = new Installation(directory);
    Path ofCairn = Files.createDirectory(directory.resolve("of-cairn"));
    String end;
    try (FlinkCluster cluster = installed.cluster("beam").coordinators(3).agents(2, 4).start()) {
      installed.startOnCairn(cluster, "totals", program(ofCairn, 100, false));
      JobHandle job = cluster.job("totals");
      awaitMoreFiles(job, ofCairn);
      cluster.killLeader();
      awaitMoreFiles(job, ofCairn);
      assertThat(job.attempt()).as("the attempt after the leader's death").isEqualTo(1);
      for (String agent : List.of("a1", "a2")) {
        cluster.killAgent(job, agent);
        awaitMoreFiles(job, ofCairn);
      }
      // Files are finished out of order, so the newest ones are not compared.
      end = files(ofCairn).lastKey();
      awaitMoreFiles(job, ofCairn);
    }
    SortedMap<String, List<String>> actual = files(ofCairn).headMap(end);

    Path ofFlink = Files.createDirectory(directory.resolve("of-flink"));
    try (ChildProcess flink = installed.startOnFlink(program(ofFlink, 1_000, true))) {
      FlinkCluster.await(
          () -> "Flink has written the files up to " + end + ": " + flink.described(),
          () ->
              files(ofFlink).tailMap(end).size() > FILES_BETWEEN_KILLS
                  && files(ofFlink).headMap(end).size() >= actual.size());
    }
    SortedMap<String, List<String>> expected = files(ofFlink).headMap(end);
    assertThat(expected.values())
        .hasSizeGreaterThan(3 * FILES_BETWEEN_KILLS)
        .allMatch(lines -> lines.size() == BeamTotals.KEYS);
    assertThat(actual).isEqualTo(expected);
  }

  private static Program program(Path output, int perSecond, boolean waits) {
    return new Program(
        BeamTotals.class,
        ClassPaths.jars(
            "beam-",
            "joda-time-",
            "jackson-",
            "byte-buddy-",
            "classgraph-",
            "opentelemetry-api-",
            "opentelemetry-context-"),
        Map.of(),
        List.of(output.toString(), Integer.toString(perSecond), Boolean.toString(waits)));
  }

  private static void awaitMoreFiles(JobHandle job, Path output) throws IOException {
    int before = files(output).size();
    job.await("more output", () -> files(output).size() >= before + FILES_BETWEEN_KILLS);
    job.awaitNextCheckpoint();
  }

  /** Returns the sorted lines of each finished file. A file's name begins with its window. */
  private static SortedMap<String, List<String>> files(Path output) throws IOException {
    SortedMap<String, List<String>> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(output)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(
            file.getFileName().toString(), Files.readAllLines(file).stream().sorted().toList());
      }
    }
    return files;
  }
}
