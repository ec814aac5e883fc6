package io.cairn.benchmarks.release;

import io.cairn.benchmarks.kafka.KafkaWorker;
import io.cairn.benchmarks.nexmark.NexmarkWorker;
import io.cairn.benchmarks.release.AlternatingPairs.Side;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.benchmarks.report.Worker;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bin/bench release}, which compares this build with an older release. */
@Command(
    name = "release",
    description = {
      "Compares this build with an older release on the Nexmark queries 5, 7 and 11, and on"
          + " the jobs of the Kafka benchmark. The two releases run alternately, in pairs. The"
          + " result is the median ratio of their rates."
    },
    mixinStandardHelpOptions = true)
public final class ReleaseCommand implements Callable<Integer> {
  private static final double LEAST_RATIO = 0.95;

  /** The workloads that can be compared: three Nexmark queries, and reading and writing Kafka. */
  enum Workload {
    Q5,
    Q7,
    Q11,
    READ,
    WRITE
  }

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions place = new WorkOptions();

  @Option(
      names = "--older",
      paramLabel = "DIRECTORY",
      required = true,
      description =
          "The directory with all jars of an older release, which is benchmarks/target/lib in"
              + " its checkout.")
  private Path older = Path.of("");

  @Option(
      names = "--only",
      split = ",",
      defaultValue = "Q5,Q7,Q11,READ,WRITE",
      description = "The workloads to run (default ${DEFAULT-VALUE}).")
  private List<Workload> workloads = List.of();

  @Option(names = "--rounds", defaultValue = "12", description = "Pairs of runs (default 12).")
  private int rounds;

  @Option(
      names = "--events",
      defaultValue = "3000000",
      description = "Events in each run of a Nexmark query.")
  private int events;

  @Option(
      names = "--messages",
      defaultValue = "4000000",
      description = "Kafka messages to read in each run.")
  private int messages;

  @Option(
      names = "--written",
      defaultValue = "12000000",
      description = "Kafka messages to write in each run.")
  private int written;

  private final BenchReport report = new BenchReport("release");

  @Override
  public Integer call() throws Exception {
    report.setting("rounds", rounds);
    report.setting("events", events);
    report.setting("messages", messages);
    report.setting("written", written);
    place.run(this::measure);
    output.publish(report);
    return 0;
  }

  private void measure(Path work) throws Exception {
    for (Workload query : List.of(Workload.Q5, Workload.Q7, Workload.Q11)) {
      compare(query, NexmarkWorker.class, query.name().substring(1) + " " + events, work);
    }
    if (!workloads.contains(Workload.READ) && !workloads.contains(Workload.WRITE)) {
      return;
    }
    try (KafkaServer server = KafkaServer.start(work)) {
      try (Worker filling =
          new Worker(Contender.cairn(KafkaWorker.class, work), work.resolve("fill.log"))) {
        var unused = filling.run(server.address() + " fill " + messages);
      }
      compare(Workload.READ, KafkaWorker.class, server.address() + " read", work);
      compare(Workload.WRITE, KafkaWorker.class, server.address() + " write " + written, work);
    }
  }

  private void compare(Workload workload, Class<?> main, String request, Path work)
      throws IOException {
    if (!workloads.contains(workload)) {
      return;
    }
    AlternatingPairs measured =
        AlternatingPairs.measure(
            workload.name(),
            new Side(Contender.older(older, main, work), request),
            new Side(Contender.cairn(main, work), request),
            rounds,
            work);
    report.metric(workload + " overOlder", measured.medianRatio(), Target.atLeast(LEAST_RATIO));
    report.detail(workload.name(), measured.pairs());
  }
}
