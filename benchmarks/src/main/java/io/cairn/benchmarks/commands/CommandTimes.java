package io.cairn.benchmarks.commands;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bin/bench commands}. */
@Command(
    name = "commands",
    description = {
      "Times the everyday commands as whole processes, alternating with those of an older release."
          + " Both ask one cluster of this build."
    },
    mixinStandardHelpOptions = true)
public final class CommandTimes implements Callable<Integer> {
  private static final Duration BOUND = Duration.ofMinutes(2);

  private static final List<String> READING =
      List.of(
          "status",
          "health",
          "events",
          "job list",
          "job show j0",
          "job logs j0",
          "checkpoint list j0",
          "checkpoint show j0",
          "savepoint list j0",
          "agent list",
          "member list",
          "leader history");
  private static final List<String> WRITING =
      List.of("job set j0 retained=3", "checkpoint trigger j1");

  @Mixin private final ReportOptions output = new ReportOptions();

  @Option(
      names = "--older",
      paramLabel = "DIRECTORY",
      required = true,
      description = "The unpacked archive of an older release.")
  private Path older = Path.of("");

  @Option(
      names = "--newer",
      paramLabel = "DIRECTORY",
      required = true,
      description = "The unpacked archive of this build.")
  private Path newer = Path.of("");

  @Option(names = "--jobs", split = ",", description = "The sizes of the cluster (2,300).")
  private List<Integer> jobs = List.of(2, 300);

  @Option(names = "--rounds", defaultValue = "3", description = "Pairs of runs (${DEFAULT-VALUE}).")
  private int rounds;

  private final BenchReport report = new BenchReport("commands");

  /** A job that waits for input. */
  public static final class Waiting implements Job {
    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      job.source("numbers", 1, () -> new GeneratorSource<>(n -> n, 0, 1), Serializers.longs())
          .sink("out", 1, Nowhere::new);
    }
  }

  private static final class Nowhere implements Sink<Long> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(Long record) {}

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }

  @Override
  public Integer call() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("cairn-bench", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1"), 2 * Collections.max(jobs), Jvm.quickStart(2_048));
    for (Path home : List.of(older, newer)) {
      var unused =
          Launch.of(home.resolve("bin/cairn").toString(), "prepare").run(BOUND).requireSuccess();
    }
    try (LocalCluster cluster = LocalCluster.create(plan, step -> {})) {
      cluster.start();
      Path jar = JobJar.of(Waiting.class, cluster.directory());
      List<JobHandle> running = new ArrayList<>();
      for (int size : jobs) {
        while (running.size() < size) {
          running.add(
              JobHandle.submit(
                  cluster,
                  new JobSubmission(
                      jar,
                      Waiting.class.getName(),
                      "j" + running.size(),
                      Map.of(),
                      JobSubmission.Policy.every(running.isEmpty() ? 1_000 : 600_000))));
        }
        running.get(0).awaitNextCheckpoint();
        running.forEach(JobHandle::awaitRunning);
        for (String command : READING) {
          compare(cluster, size, command, Target.atMost(0.5));
        }
        for (String command : WRITING) {
          compare(cluster, size, command, null);
        }
      }
    }
    output.publish(report);
    return 0;
  }

  private void compare(LocalCluster cluster, int size, String command, @Nullable Target target)
      throws IOException, InterruptedException {
    List<Double> before = new ArrayList<>();
    List<Double> now = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      before.add(millis(older, cluster, command));
      now.add(millis(newer, cluster, command));
    }
    String key = size + "jobs." + command.replaceFirst(" j\\d.*", "").replace(' ', '-');
    report.limit(key + ".olderMs", Contender.median(before));
    report.limit(key + ".ms", Contender.median(now));
    report.metric(key + ".ratio", Contender.median(now) / Contender.median(before), target);
  }

  private static double millis(Path home, LocalCluster cluster, String command)
      throws IOException, InterruptedException {
    String coordinators =
        cluster.adminAddresses().stream().map(String::valueOf).collect(Collectors.joining(","));
    Launch launch =
        Launch.of(command.split(" ", -1))
            .through(List.of(home.resolve("bin/cairn").toString()))
            .with(Map.of("CAIRN_COORDINATORS", coordinators));
    long begin = System.nanoTime();
    var unused = launch.run(BOUND).requireSuccess();
    return (System.nanoTime() - begin) / 1e6;
  }
}
