package io.cairn.benchmarks.sqlcluster;

import io.cairn.admin.answer.JobInfo;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bin/bench flink-pauses}. */
@Command(
    name = "flink-pauses",
    description = {
      "Measures for how long a job of Flink SQL commits no output in an upgrade, and after the kill"
          + " of an agent if it has standbys. The job runs on three agents, and takes a checkpoint"
          + " every 500 ms."
    },
    mixinStandardHelpOptions = true)
public final class PausesCommand implements Callable<Integer> {
  private static final int ROW_BYTES = 1_000;

  /** The rows of the filler stay in the state. Only the ticks cause output. */
  private static final String SCRIPT =
      """
      SET 'execution.checkpointing.interval' = '500 ms';
      SET 'restart-strategy.type' = 'fixed-delay';
      SET 'restart-strategy.fixed-delay.attempts' = '10';
      SET 'restart-strategy.fixed-delay.delay' = '0 s';
      CREATE TABLE filler (id BIGINT, payload STRING) WITH ('connector' = 'datagen',
        'number-of-rows' = '%d', 'rows-per-second' = '50000', 'fields.payload.length' = '%d');
      CREATE TABLE ticks (id BIGINT, payload STRING) WITH ('connector' = 'datagen',
        'rows-per-second' = '2000', 'fields.id.min' = '1', 'fields.id.max' = '100',
        'fields.payload.length' = '1');
      CREATE TABLE counts (id BIGINT, n BIGINT, version STRING) WITH ('connector' = 'filesystem',
        'path' = '%s', 'format' = 'debezium-json', 'sink.rolling-policy.file-size' = '8 kb',
        'sink.rolling-policy.rollover-interval' = '50 ms',
        'sink.rolling-policy.check-interval' = '50 ms');
      INSERT INTO counts SELECT id, COUNT(*), 'v%d'
        FROM (SELECT * FROM filler UNION ALL SELECT * FROM ticks)
        GROUP BY id HAVING CHAR_LENGTH(LAST_VALUE(payload)) < 10;
      """;

  @Mixin private final ReportOptions output = new ReportOptions();

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "CASE",
      description = "The cases (all): ${COMPLETION-CANDIDATES}.")
  private List<Case> cases = List.of(Case.values());

  @Option(
      names = "--repetitions",
      defaultValue = "5",
      description = "Of each case (${DEFAULT-VALUE}).")
  private int repetitions;

  @Option(
      names = "--megabytes",
      defaultValue = "1000",
      description = "The state in the case KILL (${DEFAULT-VALUE}).")
  private int megabytes;

  enum Case {
    UPGRADE,
    KILL
  }

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("flink-pauses");
    for (Case one : cases) {
      try (CairnCluster cluster = CairnCluster.start(3, 1, new SqlEngine.Memory(1_024, 256));
          Commits commits = new Commits(Files.createDirectory(outputOf(cluster)))) {
        List<Double> seconds =
            one == Case.UPGRADE ? upgrades(cluster, commits) : kills(cluster, commits);
        String name = one == Case.UPGRADE ? "upgradePauseSeconds" : "killToOutputSeconds";
        report.detail(name, seconds);
        report.metric(name, Contender.median(seconds), Target.atMost(one == Case.UPGRADE ? 5 : 2));
        System.err.println(name + " " + seconds);
      }
    }
    output.publish(report);
    return 0;
  }

  private static Path outputOf(CairnCluster cluster) {
    return cluster.processes().directory().resolve("output");
  }

  private static void apply(CairnCluster cluster, long rows, int version)
      throws IOException, InterruptedException {
    cluster.apply(SCRIPT.formatted(rows, ROW_BYTES, outputOf(cluster).toUri(), version));
  }

  private List<Double> upgrades(CairnCluster cluster, Commits commits) throws Exception {
    List<Double> seconds = new ArrayList<>();
    apply(cluster, 1, 0);
    for (int version = 1; version <= repetitions; version++) {
      long begun = commits.awaitNext();
      apply(cluster, 1, version);
      var unused = commits.awaitNext();
      seconds.add(commits.longestGapSince(begun).nanos() / 1e9);
    }
    return seconds;
  }

  private List<Double> kills(CairnCluster cluster, Commits commits) throws Exception {
    long bytes = megabytes * 1_000_000L;
    apply(cluster, bytes / ROW_BYTES, 0);
    JobHandle job = cluster.job().within(SqlEngine.BOUND.multipliedBy(4));
    job.await(
        "the state is full",
        () -> job.checkpoints().stream().anyMatch(one -> one.stateBytes() >= bytes));
    job.set("standbyCopies", 1);
    LocalCluster processes = cluster.processes();
    List<Double> seconds = new ArrayList<>();
    for (int round = 0; round < repetitions; round++) {
      job.await("the filler has ended", () -> isQuiet(job));
      JobInfo ready =
          job.await(
              "the standbys are in step",
              (JobInfo info) -> info.standby() != null && info.standby().inStep());
      String agent = ready.placement().get(ready.placement().size() - 1).agent();
      long begun = commits.awaitNext();
      long killed = System.nanoTime();
      processes.kill(agent);
      job.awaitAttemptAfter(ready.attempt());
      job.awaitNextCheckpoint();
      var unused = commits.awaitNext();
      seconds.add((commits.longestGapSince(begun).toNanos() - killed) / 1e9);
      processes.restart(agent);
      Await.until(SqlEngine.BOUND, () -> processes.ready(agent), () -> agent + " does not start");
    }
    return seconds;
  }

  private static boolean isQuiet(JobHandle job) throws InterruptedException {
    return job.checkpoint(job.lastCompleted()).uploadedBytes() < 1 << 20;
  }
}
