package io.cairn.demo.kafka;

import io.cairn.admin.answer.Accepted;
import io.cairn.cli.demo.FlightDelaysJob;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.demo.kafka.Totals.Total;
import io.cairn.kafka.Kafka;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.DemoSurroundings;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.ExitCode;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code bin/cairn demo kafka}. The command runs a job that reads orders from one Kafka
 * topic, and writes each customer's running total to another topic. Meanwhile the command kills the
 * leader of the coordinators, an agent and the Kafka broker in turn. It checks that every total
 * arrives exactly once.
 */
@Command(
    name = "cairn demo kafka",
    description = {
      "Run an exactly-once job between two Kafka topics while processes are killed.",
      "",
      "Starts a Kafka broker and a local cluster. A job reads orders from one topic, and"
          + " writes each customer's total to another. Meanwhile the leader, an agent and the"
          + " broker are killed in turn. The exit code is 0 only if each total arrived once and"
          + " in order.",
      ""
    },
    mixinStandardHelpOptions = true)
public final class KafkaDemo implements Callable<Integer> {
  private static final int PARTITIONS = 4;

  /** Creating the topics takes a second, unless the machine is overloaded. */
  private static final int TOPICS_MILLIS = 600_000;

  private static final List<String> VICTIMS = List.of("the leader", "an agent", "the broker");

  /**
   * The number of totals that must arrive before the next kill. That is about one second of output.
   */
  private static final int MORE = 2_000;

  /** A goal that a laptop meets with a broker, a cluster and the demo itself. */
  private static final long GOAL_MILLIS = 500;

  private final long startNanos = System.nanoTime();

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "6",
      description = "The number of kills (default ${DEFAULT-VALUE}).")
  private int kills;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "The random seed that chooses which agents are killed, and when (default"
              + " ${DEFAULT-VALUE}).")
  private long seed;

  /** Runs the demo. The option {@code --help} lists the arguments. */
  public static void main(String[] args) {
    // Log only the errors of libraries. Otherwise Kafka's clients would log a warning for each
    // connection to the killed broker.
    System.setProperty("cairn.log.others", System.getProperty("cairn.log.others", "ERROR"));
    CommandLine line = new CommandLine(new KafkaDemo());
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          command.getErr().println("cairn: " + failure.getMessage());
          return ExitCode.FAILED;
        });
    System.exit(line.execute(args));
  }

  private void say(String line) {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    System.out.printf(Locale.ROOT, "%5.1fs  %s%n", seconds, line);
  }

  @Override
  public Integer call() throws Exception {
    ClusterPlan plan = ClusterPlan.small("cairn-demo-kafka", ClusterPlan.Store.FILE, false);
    try (LocalCluster cluster = LocalCluster.create(plan, new DemoSurroundings(), this::say)) {
      say("starting a Kafka broker");
      try (KafkaServer broker = KafkaServer.start(cluster.directory())) {
        try (Admin admin =
            Admin.create(
                Map.of(
                    "bootstrap.servers",
                    broker.address(),
                    "default.api.timeout.ms",
                    TOPICS_MILLIS,
                    "request.timeout.ms",
                    TOPICS_MILLIS))) {
          admin
              .createTopics(
                  List.of(
                      new NewTopic("orders", PARTITIONS, (short) 1),
                      new NewTopic("totals", PARTITIONS, (short) 1)))
              .all()
              .get();
        }
        cluster.start();
        long job = submit(cluster, broker);
        say(
            "submitted job "
                + job
                + ": orders -> add-up -> totals, to commit within "
                + GOAL_MILLIS
                + " ms");
        try (Reader reader = new Reader(broker.address(), PARTITIONS);
            Orders orders = new Orders(broker.address(), reader::arrived)) {
          return run(broker, new Steps(cluster, job, orders, reader));
        }
      }
    }
  }

  private static long submit(LocalCluster cluster, KafkaServer broker)
      throws IOException, InterruptedException {
    Path jar =
        JobJar.withLibraries(
            cluster.directory().resolve("totals.jar"), Totals.class, Kafka.class, Producer.class);
    Accepted.Job sent =
        new JobSubmission(
                jar,
                Totals.class.getName(),
                "totals",
                Map.of("kafka", broker.address()),
                JobSubmission.Policy.DEFAULTS.with("commitGoalMillis", GOAL_MILLIS))
            .submit(cluster.admin().retryingFor(FlightDelaysJob.SUBMISSION_BOUND));
    return sent.jobId();
  }

  private int run(KafkaServer broker, Steps steps) throws Exception {
    LocalCluster cluster = steps.cluster();
    Orders orders = steps.orders();
    Random random = new Random(seed);
    steps.awaitTotals(MORE + random.nextInt(MORE), "at the start");
    say(steps.awaitWaits(MORE));
    for (int kill = 0; kill < kills; kill++) {
      String victim = VICTIMS.get(kill % VICTIMS.size());
      String name =
          switch (victim) {
            case "the leader" -> steps.awaitLeader();
            case "an agent" -> cluster.agents().get(random.nextInt(cluster.agents().size()));
            default -> "";
          };
      long since = System.nanoTime();
      if (name.isEmpty()) {
        broker.kill();
        broker.restart();
      } else {
        cluster.kill(name);
        cluster.restart(name);
      }
      long before = orders.written();
      // Each order yields one total, so this waits for the total of an order that was written after
      // the kill.
      steps.awaitTotals(before + 1, "after the kill of " + victim);
      double outage = (System.nanoTime() - since) / 1e9;
      say(
          "%s was killed%s; new orders are added up after %.1f s"
              .formatted(victim, name.isEmpty() ? "" : " (" + name + ")", outage));
      steps.awaitTotals(before + MORE + random.nextInt(MORE), "after the kill of " + victim);
      if (victim.equals("the leader")) {
        // Agents report every two seconds, so these records include those that met the election.
        say("across the election, " + steps.awaitWaits(3 * MORE));
      }
      steps.await(victim + " is back", () -> name.isEmpty() || cluster.ready(name));
    }
    orders.end();
    steps.await("the last order is written", orders::hasEnded);
    say(orders.written() + " orders were written; waiting for the last totals");
    steps.awaitTotals(orders.written(), "at the end");
    return judge(orders.expected(), steps.reader());
  }

  private int judge(Map<String, Total> expected, Reader reader) {
    reader.wrong().stream().limit(5).forEach(wrong -> say("wrong: " + wrong));
    boolean right = reader.wrong().isEmpty() && expected.equals(reader.last());
    say(
        right
            ? "VERDICT: exact. Each total came once, in order, and the sums are right"
            : "VERDICT: this run failed");
    return right ? ExitCode.OK : ExitCode.FAILED;
  }
}
