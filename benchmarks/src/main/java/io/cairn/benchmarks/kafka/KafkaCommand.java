package io.cairn.benchmarks.kafka;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.servers.KafkaServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code bin/bench kafka}. A Cairn job, Kafka's own clients and Apache Flink take turns
 * reading and writing the same messages.
 */
@Command(
    name = "kafka",
    description = "Compares a job's Kafka throughput with Kafka's own clients and with Flink.",
    mixinStandardHelpOptions = true)
public final class KafkaCommand implements Callable<Integer> {
  private static final double LEAST_SOURCE = 0.6;
  private static final double LEAST_SINK = 0.5;
  private static final double MOST_HELD_BACK_MILLIS = 200;
  private static final int SLOW_RECORDS = 400_000;
  private static final int SLOW_RATE = 20_000;

  @Mixin private WorkOptions work = new WorkOptions();
  @Mixin private ReportOptions options = new ReportOptions();

  @Option(
      names = "--messages",
      defaultValue = "4000000",
      description = "Messages to read in each round.")
  private int messages;

  @Option(
      names = "--written",
      defaultValue = "12000000",
      description = "Messages to write in each round; enough for ten checkpoints or more.")
  private int toWrite;

  @Option(names = "--rounds", defaultValue = "3", description = "Rounds of each comparison.")
  private int rounds;

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("kafka");
    report.setting("messages", messages);
    report.setting("written", toWrite);
    report.setting("rounds", rounds);
    work.run(
        directory -> {
          try (KafkaServer server = KafkaServer.start(directory);
              FlinkJobs flink = new FlinkJobs(server.address(), directory)) {
            PlainClients plain = new PlainClients(server.address());
            CairnJobs jobs = new CairnJobs(server.address());
            throughput(report, plain, jobs, flink);
            waiting(report, plain, jobs, flink);
          }
        });
    options.publish(report);
    return 0;
  }

  private void throughput(BenchReport report, PlainClients plain, CairnJobs jobs, FlinkJobs flink)
      throws Exception {
    plain.make("input", 4);
    plain.produce("input", messages);
    List<Turn> read = new ArrayList<>();
    List<Turn> written = new ArrayList<>();
    for (int round = 0; round <= rounds; round++) {
      read.add(
          new Turn(
              plain.consume("input", messages), jobs.read("input"), flink.read("input", messages)));
    }
    for (int round = 0; round <= rounds; round++) {
      List<String> topics = List.of("plain" + round, "job" + round, "flink" + round);
      for (String topic : topics) {
        plain.make(topic, 4);
      }
      int count = round == 0 ? messages : toWrite;
      written.add(
          new Turn(
              plain.produce(topics.get(0), count),
              jobs.write(topics.get(1), count),
              flink.write(topics.get(2), count, 0)));
      plain.remove(topics);
      System.err.printf("read %s%nwritten %s%n", read.get(round), written.get(round));
    }
    report.metric("sourceOverConsumer", over(read, Turn::plain), Target.atLeast(LEAST_SOURCE));
    report.metric("sourceOverFlink", over(read, Turn::flink), Target.atLeast(1));
    report.metric("sinkOverProducer", over(written, Turn::plain), Target.atLeast(LEAST_SINK));
    report.metric("sinkOverFlink", over(written, Turn::flink), Target.atLeast(1));
    report.detail("read", read);
    report.detail("written", written);
  }

  /**
   * The rates that Kafka's own clients ({@code plain}), Cairn and Flink reached in one round, in
   * messages per second.
   */
  private record Turn(double plain, double cairn, double flink) {}

  /**
   * Returns the median ratio of Cairn's rate to the rate that {@code other} selects. The first
   * round is a warm-up and is ignored.
   */
  private static double over(List<Turn> turns, ToDoubleFunction<Turn> other) {
    return Contender.median(
        turns.stream().skip(1).map(turn -> turn.cairn() / other.applyAsDouble(turn)).toList());
  }

  private static void waiting(
      BenchReport report, PlainClients plain, CairnJobs jobs, FlinkJobs flink) throws Exception {
    plain.make("shared", 1);
    ConsumerDelay others = new ConsumerDelay(plain, "shared");
    Map<Long, Long> completed = jobs.writeSlowly("shared", SLOW_RECORDS, SLOW_RATE);
    report.metric("othersHeldBackMaxMs", others.mostMillis(), Target.atMost(MOST_HELD_BACK_MILLIS));
    report.metric(
        "readableAfterCompletedMaxMs",
        others.mostMillisAfter(completed),
        Target.atMost(MOST_HELD_BACK_MILLIS));
    plain.make("shared-with-flink", 1);
    others = new ConsumerDelay(plain, "shared-with-flink");
    flink.write("shared-with-flink", SLOW_RECORDS, SLOW_RATE);
    report.limit("othersHeldBackByFlinkMaxMs", others.mostMillis());
  }
}
