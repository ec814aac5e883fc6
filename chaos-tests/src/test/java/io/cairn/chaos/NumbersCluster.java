package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A cluster of real processes on which job files of {@link PacedNumbers} are applied. */
@SuppressWarnings("ClosingStandardOutputStreams") // The cluster only prints to it.
final class NumbersCluster implements AutoCloseable {
  private final LocalCluster cluster;
  private final Path directory;

  NumbersCluster(String name, Path directory) throws Exception {
    this.directory = directory;
    ClusterPlan plan =
        ClusterPlan.small(name, ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1", "a2"), 8, List.of());
    this.cluster = LocalCluster.create(plan, new Unhurried(), System.out::println);
  }

  LocalCluster processes() {
    return cluster;
  }

  NumbersOutput output() {
    return new NumbersOutput(directory);
  }

  Path jar() throws IOException {
    return JobJar.withLibraries(directory.resolve("job.jar"), PacedNumbers.class);
  }

  /** Writes the file of the job {@code numbers} into a directory of its own. */
  Path jobFile(String jarLines, int workMicros, String settings) throws IOException {
    String text =
        """
        name: numbers
        %s
        class: %s
        arguments: {output: "%s", schedule: "%s", workMicros: "%d"}
        settings: {%s}
        """
            .formatted(
                jarLines,
                PacedNumbers.class.getName(),
                directory.resolve("numbers").toUri(),
                directory.resolve("schedule").toUri(),
                workMicros,
                settings);
    return Files.writeString(
        Files.createDirectories(directory.resolve("jobs")).resolve("numbers.yaml"), text);
  }

  /** Runs a command, which must succeed, and returns what it has printed. */
  String cairn(Object... words) {
    List<String> all = new ArrayList<>(Stream.of(words).map(Object::toString).toList());
    all.add("--request-timeout=60");
    CliResult result = CliResult.at(cluster.adminAddresses(), all);
    System.out.println("$ cairn " + List.of(words) + "\n" + result.out());
    assertEquals(0, result.exit(), result::toString);
    return result.out();
  }

  /** Returns the job, which must have been applied. */
  JobHandle job() {
    return JobHandle.of(cluster, "numbers");
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
