package io.cairn.benchmarks.commit;

import io.cairn.admin.answer.JobHealth;
import io.cairn.admin.answer.JobTrouble;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.benchmarks.sqlcluster.CairnCluster;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bin/bench goal}. */
@Command(
    name = "goal",
    description = {
      "Runs a job from Kafka to Kafka, and compares the wait for a commit that Cairn reports with"
          + " that at a read_committed consumer. It then tries commit goals under a load that steps"
          + " between 200 and 5,000 records a second, and fixed intervals that take a third fewer"
          + " checkpoints."
    },
    mixinStandardHelpOptions = true)
public final class GoalCommand implements Callable<Integer> {
  private static final int KEYS = 10_000;
  private static final int STEADY_PER_SECOND = 1_000;
  private static final long BATCH_MILLIS = 10;
  private static final long STEP_MILLIS = 20_000;
  private static final long SETTLE_MILLIS = 10_000;

  /** Cairn's percentiles cover about this time. */
  private static final long REPORTED_MILLIS = 55_000;

  private static final double MORE_CHECKPOINTS = 1.5;

  enum Api {
    CAIRN,
    FLINK
  }

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions work = new WorkOptions();

  @Option(
      names = "--apis",
      split = ",",
      description = "Of the job (both): ${COMPLETION-CANDIDATES}.")
  private List<Api> apis = List.of(Api.values());

  @Option(
      names = "--intervals",
      split = ",",
      description = "In milliseconds (200,2000); 0 for none.")
  private List<Long> intervals = List.of(200L, 2_000L);

  @Option(names = "--goals", split = ",", description = "In milliseconds (200,2000); 0 for none.")
  private List<Long> goals = List.of(200L, 2_000L);

  @Option(names = "--store", description = "The store (HDFS): ${COMPLETION-CANDIDATES}.")
  private Store.Kind store = Store.Kind.HDFS;

  @Option(names = "--warmup", defaultValue = "90", description = "Seconds (${DEFAULT-VALUE}).")
  private int warmup;

  @Option(
      names = "--seconds",
      defaultValue = "80",
      description = "For each goal (${DEFAULT-VALUE}).")
  private int seconds;

  private final BenchReport report = new BenchReport("goal");
  private volatile boolean stepping = true;

  /** A measured period, with what the job reported at its end. */
  private record Period(long from, long to, long checkpoints, ProgressInfo progress, Waits waits) {
    double intervalMillis() {
      return (double) (to - from) / checkpoints;
    }
  }

  @Override
  public Integer call() throws Exception {
    report.setting("store", store);
    work.run(
        directory -> {
          for (Api api : apis) {
            measure(api, Files.createDirectory(directory.resolve(api.name())));
          }
        });
    output.publish(report);
    return 0;
  }

  private int perSecond() {
    boolean high = System.currentTimeMillis() / STEP_MILLIS % 2 == 0;
    return stepping ? (high ? 5_000 : 200) : STEADY_PER_SECOND;
  }

  private void measure(Api api, Path directory) throws IOException, InterruptedException {
    Path samples = Files.createDirectory(directory.resolve("samples"));
    try (Store servers = Store.start(store, directory.resolve("store"));
        KafkaEnds ends = KafkaEnds.start(directory.resolve("kafka"), 2);
        CairnCluster cluster =
            CairnCluster.startOn(
                CairnCluster.HOME,
                servers.root() + "/cairn",
                servers.settings(),
                servers.environment(directory.resolve("hadoop")),
                1)) {
      if (api == Api.CAIRN) {
        CommitRun.submitOwn(cluster, ends.address(), CommitRun.NONE, 2);
      } else {
        cluster.run(
            CommitRun.MAIN,
            List.of(
                "" + samples,
                "" + KEYS,
                "0",
                ends.address(),
                CommitRun.NONE,
                "parallelism.default=2",
                "cairn.commit-goal=200ms"));
      }
      JobHandle job = cluster.job();
      job.set("commitGoalMillis", 200);
      stepping = true;
      ends.batchEvery(BATCH_MILLIS);
      ends.begin(KEYS, this::perSecond, samples);
      Thread.sleep(warmup * 1_000L);
      String name = api.name().toLowerCase(Locale.ROOT);
      for (long goal : goals.stream().filter(one -> one > 0).toList()) {
        tryGoal(name + ".goal" + goal, goal, job, samples);
      }
      stepping = false;
      for (long interval : intervals.stream().filter(one -> one > 0).toList()) {
        compare(name + ".interval" + interval, run(job, interval, 0, REPORTED_MILLIS, samples));
      }
    }
  }

  private void tryGoal(String key, long goal, JobHandle job, Path samples)
      throws IOException, InterruptedException {
    Period chosen = run(job, 1_000, goal, seconds * 1_000L, samples);
    report.metric(
        key + ".percentInTime",
        chosen.waits().percentWithin(goal, chosen.from(), chosen.to()),
        Target.atLeast(99));
    report.limit(key + ".meanIntervalMs", chosen.intervalMillis());
    for (JobTrouble alarm : chosen.progress().troubles()) {
      report.setting(key + ".alarm", alarm.what() + ": " + alarm.why() + "; " + alarm.next());
    }
    // If this interval misses the goal, so does every longer one.
    long fewer = Math.round(chosen.intervalMillis() * MORE_CHECKPOINTS);
    Period fixed = run(job, fewer, 0, 2 * STEP_MILLIS, samples);
    report.metric(
        key + ".fewerCheckpoints.percentInTime",
        fixed.waits().percentWithin(goal, fixed.from(), fixed.to()),
        Target.atMost(99));
  }

  private void compare(String key, Period period) {
    JobHealth.CommitWait told = period.progress().health().commits().get(0);
    compare(
        key + ".p50",
        told.medianMillis(),
        period.waits().percentile(50, period.from(), period.to()));
    compare(
        key + ".p99", told.p99Millis(), period.waits().percentile(99, period.from(), period.to()));
  }

  private void compare(String key, @Nullable Long reported, double atConsumer) {
    long millis = Objects.requireNonNull(reported, "the job has reported no wait");
    report.limit(key + ".reportedMs", (double) millis);
    report.limit(key + ".consumerMs", atConsumer);
    report.metric(key + ".error", Math.abs(millis / atConsumer - 1), Target.atMost(0.2));
  }

  private static Period run(JobHandle job, long interval, long goal, long millis, Path samples)
      throws IOException, InterruptedException {
    job.set(Map.of("intervalMillis", interval, "commitGoalMillis", goal));
    Thread.sleep(SETTLE_MILLIS);
    long first = job.lastCompleted();
    long from = System.currentTimeMillis();
    Thread.sleep(millis);
    long to = System.currentTimeMillis();
    long checkpoints = job.lastCompleted() - first;
    ProgressInfo progress = job.client().progress();
    // Two checkpoints later, the consumer has all output of the period.
    job.awaitCompleted(job.lastCompleted() + 3);
    job.await("the consumer has read the period", () -> Waits.read(samples).havePassed(1, to));
    return new Period(from, to, checkpoints, progress, Waits.read(samples));
  }
}
