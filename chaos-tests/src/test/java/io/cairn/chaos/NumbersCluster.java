package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Surroundings;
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
    this(plan(name), new Unhurried(), directory);
  }

  NumbersCluster(ClusterPlan plan, Surroundings surroundings, Path directory) throws Exception {
    this.directory = directory;
    this.cluster = LocalCluster.create(plan, surroundings, System.out::println);
  }

  /** Returns three coordinators and two agents, each of which can run the job alone. */
  static ClusterPlan plan(String name) {
    return ClusterPlan.small(name, ClusterPlan.Store.FILE, false)
        .withAgents(List.of("a1", "a2"), 8, List.of());
  }

  /** Starts the processes and the job, and waits for its output. */
  void startJob() throws Exception {
    cluster.start();
    output().arrive(100);
    cairn(
        "job",
        "apply",
        "-f",
        jobFile("jar: " + jar(), 0, "intervalMillis: 300"),
        "--await-agents=2");
    output().awaitMore(JobHandle.BOUND);
  }

  /** Stops the job after more output, and checks all of its output. */
  void assertExact() throws IOException {
    output().awaitMore(JobHandle.BOUND);
    job().stopWithSavepoint("last");
    int unused = output().assertExact();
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
    cluster.tls().ifPresent(tls -> all.add("--authorities=" + tls.authorities()));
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
