package io.cairn.benchmarks.sqlcluster;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.benchmarks.sqlcluster.SqlEngine.Checkpoint;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code bin/bench flink-unaligned}. Both engines get the same script, the same memory
 * and one process with two slots, and they store their checkpoints on the same disk.
 *
 * <p>The duration that Flink reports ends with the last ack, whereas Cairn's also has the writing
 * of the metadata. So the ratios take Cairn's time until its log has the last ack.
 */
@Command(
    name = "flink-unaligned",
    description = {
      "Measures the unaligned checkpoints of a job of Flink SQL on Cairn and on Flink, after a"
          + " service that the job calls behind two shuffles has suddenly become slow."
    },
    mixinStandardHelpOptions = true)
public final class UnalignedCommand implements Callable<Integer> {
  private static final SqlEngine.Memory MEMORY = new SqlEngine.Memory(1_024, 256);

  /** Asking more often would take processor time from the engines. */
  private static final int POLL_MILLIS = 1_000;

  /**
   * The source is not Flink's {@code datagen}. That one is a {@code SourceFunction}, which takes no
   * checkpoint on Flink while its output is blocked, so the comparison would be unfair.
   */
  private static final String SCRIPT =
      """
      SET 'execution.checkpointing.interval' = '%d ms';
      SET 'execution.checkpointing.unaligned.enabled' = 'true';
      CREATE TEMPORARY FUNCTION service AS 'io.cairn.benchmarks.sql.ServiceCall';

      CREATE TABLE backlog (kind INT,
        person ROW<id BIGINT, name STRING, email STRING, card STRING, city STRING, state STRING>,
        auction ROW<id BIGINT, item STRING, description STRING, initial_bid BIGINT, reserve BIGINT,
          expires TIMESTAMP(3), seller BIGINT, category BIGINT>,
        bid ROW<auction BIGINT, bidder BIGINT, price BIGINT, channel STRING, url STRING, x STRING>,
        ts TIMESTAMP(3), t AS PROCTIME())
        WITH ('connector' = 'nexmark', 'events' = '10000000000', 'events-per-second' = '10000');

      CREATE VIEW bids AS SELECT MOD(bid.price, 1000) AS a, MOD(bid.price, 997) AS b, t
        FROM backlog WHERE kind = 2;

      CREATE TABLE answers (answer BIGINT) WITH ('connector' = 'blackhole');

      EXECUTE STATEMENT SET BEGIN
      INSERT INTO answers SELECT service(SUM(n) OVER (PARTITION BY b ORDER BY t), '%s', %d)
        FROM (SELECT b, t, COUNT(*) OVER (PARTITION BY a ORDER BY t) AS n FROM bids);
      END;
      """;

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions work = new WorkOptions();

  @Option(
      names = "--backends",
      split = ",",
      paramLabel = "BACKEND",
      description = "Flink's state backends (hashmap,rocksdb). Cairn's state is always on disk.")
  private List<String> backends = List.of("hashmap", "rocksdb");

  @Option(
      names = "--zookeeper",
      description = "Give Flink high availability too, with three servers of ZooKeeper.")
  private boolean zooKeeper;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "How often each engine is started and slowed down (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--checkpoints",
      defaultValue = "20",
      description = "The checkpoints that are measured after each slowdown (${DEFAULT-VALUE}).")
  private int checkpoints;

  @Option(
      names = "--warmup",
      defaultValue = "15",
      description = "The checkpoints at full speed before each slowdown (${DEFAULT-VALUE}).")
  private int warmup;

  @Option(
      names = "--interval-millis",
      defaultValue = "1000",
      description = "The checkpoint interval (${DEFAULT-VALUE}).")
  private int intervalMillis;

  @Option(
      names = "--call-millis",
      defaultValue = "20",
      description = "The duration of a slow call (${DEFAULT-VALUE}).")
  private int callMillis;

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("flink-unaligned");
    report.setting("rounds", rounds);
    report.setting("checkpoints of a round", checkpoints);
    report.setting("milliseconds of a slow call", callMillis);
    report.setting("checkpoints before", warmup);
    report.setting("interval in ms", intervalMillis);
    report.setting("memory", MEMORY);
    report.setting("Flink with ZooKeeper", zooKeeper);
    Map<String, List<Checkpoint>> ofFlink = new TreeMap<>();
    List<Checkpoint> ofCairn = new ArrayList<>();
    List<Double> untilLastAck = new ArrayList<>();
    work.run(
        directory -> {
          Path slow = directory.resolve("slow");
          String script = SCRIPT.formatted(intervalMillis, slow, callMillis);
          for (int round = 0; round < rounds; round++) {
            for (String backend : backends) {
              try (FlinkCluster flink = new FlinkCluster(backend, MEMORY, directory)) {
                if (zooKeeper) {
                  flink.startZooKeeper();
                }
                flink.submit(script);
                ofFlink
                    .computeIfAbsent(backend.toUpperCase(Locale.ROOT), any -> new ArrayList<>())
                    .addAll(afterSlowdown(backend, flink, slow));
              }
            }
            try (CairnCluster cairn = CairnCluster.start(1, 2, MEMORY)) {
              cairn.submit(script);
              List<Checkpoint> measured = afterSlowdown("cairn", cairn, slow);
              ofCairn.addAll(measured);
              untilLastAck.addAll(untilLastAck(cairn, measured));
            }
          }
        });
    summarize("CAIRN", ofCairn, report);
    double own = Contender.median(untilLastAck);
    report.metric("untilLastAckMillisOfCAIRN", own, null);
    ofFlink.forEach(
        (backend, all) -> {
          summarize(backend, all, report);
          report.metric(
              "durationOver" + backend, own / median(all, Checkpoint::millis), Target.atMost(1));
        });
    output.publish(report);
    return 0;
  }

  private List<Checkpoint> afterSlowdown(String name, SqlEngine engine, Path slow)
      throws IOException, InterruptedException {
    var unused = next(engine, 0, warmup);
    Files.createDirectory(slow);
    Await.until(SqlEngine.BOUND, () -> filesIn(slow) == 2, () -> "both subtasks have become slow");
    long last = engine.checkpoints().stream().mapToLong(Checkpoint::id).max().orElseThrow();
    // The checkpoint after the last completed one may have begun before the slowdown.
    List<Checkpoint> measured =
        next(engine, last + 1, checkpoints).values().stream().limit(checkpoints).toList();
    Directories.delete(slow);
    if (measured.stream().anyMatch(one -> one.inFlightBytes() == 0)) {
      throw new IOException(name + " has taken aligned checkpoints: " + measured);
    }
    System.err.println(name + ", ms: " + measured.stream().map(Checkpoint::millis).toList());
    return measured;
  }

  private static long filesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.count();
    }
  }

  private static List<Double> untilLastAck(CairnCluster cairn, List<Checkpoint> measured) {
    List<Long> ids = measured.stream().map(Checkpoint::id).toList();
    Map<Long, Long> times =
        Await.value(
            SqlEngine.BOUND,
            cairn::lastAckMillis,
            known -> known.keySet().containsAll(ids),
            "the histories have all checkpoints");
    return measured.stream()
        .map(one -> (double) (Objects.requireNonNull(times.get(one.id())) - one.beganMillis()))
        .toList();
  }

  /** Waits until at least {@code count} checkpoints with an id above {@code after} are complete. */
  private static NavigableMap<Long, Checkpoint> next(SqlEngine engine, long after, int count)
      throws IOException, InterruptedException {
    NavigableMap<Long, Checkpoint> seen = new TreeMap<>();
    Duration bound = SqlEngine.BOUND.plusSeconds(count);
    long begunNanos = System.nanoTime();
    while (seen.size() < count) {
      Thread.sleep(POLL_MILLIS);
      for (Checkpoint one : engine.checkpoints()) {
        if (one.id() > after) {
          seen.put(one.id(), one);
        }
      }
      if (System.nanoTime() - begunNanos > bound.toNanos()) {
        throw new IOException(
            "only these checkpoints have completed within " + bound + ": " + seen);
      }
    }
    return seen;
  }

  private static void summarize(String engine, List<Checkpoint> all, BenchReport report) {
    report.detail("checkpointsOf" + engine, all);
    report.metric("checkpointMillisOf" + engine, median(all, Checkpoint::millis), null);
    report.metric(
        "inFlightKilobytesOf" + engine, median(all, Checkpoint::inFlightBytes) / 1e3, null);
  }

  private static double median(List<Checkpoint> all, ToLongFunction<Checkpoint> value) {
    return Contender.median(all.stream().map(one -> (double) value.applyAsLong(one)).toList());
  }
}
