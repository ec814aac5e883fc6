package io.cairn.benchmarks.ageing;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.CairnMain;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import picocli.CommandLine;

/**
 * Drives two jobs of Flink SQL. Both watch one directory with Flink's file connector, number the
 * rows of each key, and write files. One job is never restarted. The other one is restarted, and
 * replaced by new jobs, each of which loads Flink's classes again. Only one thread at a time may
 * use an instance.
 */
final class FlinkJobs {
  /** With this many keys, the state is too large to be copied at the barrier. */
  private static final int KEYS = 500;

  private static final String STEADY = "flink";
  private static final String RESTLESS = "flink-2";

  private static final String SCRIPT =
      """
      SET 'execution.checkpointing.interval' = '500 ms';
      SET 'restart-strategy.type' = 'fixed-delay';
      SET 'restart-strategy.fixed-delay.attempts' = '10';
      SET 'restart-strategy.fixed-delay.delay' = '10 ms';
      CREATE TABLE visits (visitor INT, arrived AS PROCTIME()) WITH (
        'connector' = 'filesystem', 'path' = '%s', 'format' = 'csv',
        'source.monitor-interval' = '500 ms');
      CREATE TABLE steady (visitor INT, visits BIGINT) WITH (
        'connector' = 'filesystem', 'path' = '%s', 'format' = 'csv',
        'sink.rolling-policy.rollover-interval' = '1 s',
        'sink.rolling-policy.check-interval' = '500 ms');
      CREATE TABLE restless WITH ('path' = '%s') LIKE steady;
      CREATE VIEW numbered AS
        SELECT visitor, COUNT(*) OVER (
          PARTITION BY visitor ORDER BY arrived ROWS UNBOUNDED PRECEDING) FROM visits;
      INSERT INTO steady SELECT * FROM numbered;
      INSERT INTO restless SELECT * FROM numbered;
      """;

  private final AgeingCluster cluster;
  private final Path input;
  private final JobHandle steady;
  private JobHandle restless;
  private int files;
  private int submitted = 2;

  FlinkJobs(AgeingCluster cluster, Path flinkHome) throws IOException {
    this.cluster = cluster;
    this.input = cluster.directory("flink-input");
    String script =
        SCRIPT.formatted(
            input.toUri(), cluster.directory(STEADY).toUri(), cluster.directory(RESTLESS).toUri());
    Path file = Files.writeString(input.resolveSibling("flink.sql"), script);
    cairn("flink", "sql", file.toString(), "--name=" + STEADY, "--flink-home=" + flinkHome);
    this.steady = JobHandle.of(cluster::admin, STEADY).within(AgeingCluster.BOUND);
    this.restless = JobHandle.of(cluster::admin, RESTLESS).within(AgeingCluster.BOUND);
    feed();
    steady.awaitCompletedCount(1);
    restless.awaitCompletedCount(1);
    restless.cancel();
  }

  private void cairn(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--coordinators=" + cluster.processes().adminAddress(AgeingCluster.LEADER));
    all.add("--request-timeout=" + AgeingCluster.BOUND.toSeconds());
    StringWriter printed = new StringWriter();
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(printed, true)).setErr(new PrintWriter(printed, true));
    if (line.execute(all.toArray(String[]::new)) != 0) {
      throw new AssertionError("the Flink jobs cannot be submitted: " + printed);
    }
  }

  JobHandle steady() {
    return steady;
  }

  int files() {
    return files;
  }

  int submitted() {
    return submitted;
  }

  /** Adds a file in which each key occurs once. The source ignores it while its name is hidden. */
  void feed() throws IOException {
    List<String> keys = IntStream.range(0, KEYS).mapToObj(Integer::toString).toList();
    Files.move(Files.write(input.resolve(".next"), keys), input.resolve(++files + ".csv"));
  }

  /**
   * Lets a new job continue from the last restless one, restarts it, and cancels it. So a sample
   * shows whether the agents have unloaded its classes.
   */
  void continueAndRestart() {
    continueRestless();
    long before = restless.awaitRunning().attempt();
    restless.command(JobClient::restart);
    restless.awaitAttemptAfter(before);
    restless.awaitNextCheckpoint();
    restless.cancel();
  }

  private void continueRestless() {
    long next = restless.command(JobClient::restart).jobId();
    restless = JobHandle.of(cluster::admin, next).within(AgeingCluster.BOUND);
    restless.awaitCompletedCount(1);
    submitted++;
  }

  void sampleSizes(Sample sample) throws InterruptedException {
    sample.put(
        Quantity.FLINK_UPLOADED, "Flink", VisitsJobs.median(steady, CheckpointInfo::uploadedBytes));
  }

  /** Waits for the output of all files, ends the jobs, and checks it. Returns the row count. */
  long finish() throws IOException, InterruptedException {
    if (steady.attempt() != 1) {
      throw new AssertionError("the steady Flink job has restarted: " + steady.info().reason());
    }
    continueRestless();
    List<String> expected =
        IntStream.range(0, KEYS * files).mapToObj(i -> i % KEYS + "," + (i / KEYS + 1)).toList();
    for (Map.Entry<String, JobHandle> job : Map.of(STEADY, steady, RESTLESS, restless).entrySet()) {
      Path output = cluster.directory(job.getKey());
      job.getValue()
          .await(
              "its output is complete", () -> ExactOutput.lines(output).size() >= expected.size());
      job.getValue().drain();
      ExactOutput.requireLines(job.getKey(), expected, ExactOutput.lines(output));
    }
    return 2L * expected.size();
  }
}
