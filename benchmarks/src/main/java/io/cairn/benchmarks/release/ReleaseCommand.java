package io.cairn.benchmarks.release;

import io.cairn.benchmarks.kafka.KafkaWorker;
import io.cairn.benchmarks.nexmark.NexmarkWorker;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.benchmarks.report.Worker;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bin/bench release}. */
@Command(
    name = "release",
    description = {
      "Queries 5, 7 and 11 of Nexmark and the jobs of the Kafka benchmark, in turn with an",
      "older release: the median of the ratios of alternating pairs."
    },
    mixinStandardHelpOptions = true)
public final class ReleaseCommand implements Callable<Integer> {
  private static final double LEAST_RATIO = 0.95;

  /** Two JVMs compile the same code differently, so new ones are started after so many pairs. */
  private static final int PAIRS_PER_PROCESS = 6;

  /** Runs in each process before those that count. */
  private static final int WARM_UP = 2;

  /** The workloads. */
  enum Part {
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
      description = "All jars of an older release: benchmarks/target/lib of its checkout.")
  private Path older = Path.of("");

  @Option(
      names = "--only",
      split = ",",
      defaultValue = "Q5,Q7,Q11,READ,WRITE",
      description = "Which workloads (default ${DEFAULT-VALUE}).")
  private List<Part> parts = List.of();

  @Option(names = "--rounds", defaultValue = "12", description = "Pairs of runs (default 12).")
  private int rounds;

  @Option(names = "--events", defaultValue = "3000000", description = "Of a run of a query.")
  private int events;

  @Option(names = "--messages", defaultValue = "4000000", description = "Read in each run.")
  private int messages;

  @Option(names = "--written", defaultValue = "12000000", description = "Written in each run.")
  private int written;

  private final BenchReport report = new BenchReport("release");

  /** The rates of two runs that followed each other. */
  private record Pair(double older, double present) {}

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
    for (Part query : List.of(Part.Q5, Part.Q7, Part.Q11)) {
      compare(query, NexmarkWorker.class, query.name().substring(1) + " " + events, work);
    }
    if (!parts.contains(Part.READ) && !parts.contains(Part.WRITE)) {
      return;
    }
    try (KafkaServer server = KafkaServer.start(work)) {
      try (Worker filling =
          new Worker(Contender.cairn(KafkaWorker.class, work), work.resolve("fill.log"))) {
        var unused = filling.run(server.address() + " fill " + messages);
      }
      compare(Part.READ, KafkaWorker.class, server.address() + " read", work);
      compare(Part.WRITE, KafkaWorker.class, server.address() + " write " + written, work);
    }
  }

  private void compare(Part part, Class<?> main, String request, Path work) throws IOException {
    if (!parts.contains(part)) {
      return;
    }
    List<Pair> pairs = new ArrayList<>();
    while (pairs.size() < rounds) {
      try (Worker before = new Worker(Contender.older(older, main, work), work.resolve("old.log"));
          Worker now = new Worker(Contender.cairn(main, work), work.resolve("new.log"))) {
        for (int turn = -WARM_UP; turn < PAIRS_PER_PROCESS && pairs.size() < rounds; turn++) {
          Pair pair = pair(before, now, request, turn % 2 == 0);
          if (turn >= 0) {
            pairs.add(pair);
            System.err.println(part + " " + pair);
          }
        }
      }
    }
    double ratio =
        Contender.median(pairs.stream().map(one -> one.present() / one.older()).toList());
    report.figure(part + " overOlder", ratio, Target.atLeast(LEAST_RATIO));
    report.detail(part.name(), pairs);
  }

  private static Pair pair(Worker before, Worker now, String request, boolean olderFirst)
      throws IOException {
    double first = (olderFirst ? before : now).run(request);
    double second = (olderFirst ? now : before).run(request);
    return olderFirst ? new Pair(first, second) : new Pair(second, first);
  }
}
