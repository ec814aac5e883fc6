package io.cairn.benchmarks.commit;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.sqlcluster.CairnCluster;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.postgresql.Driver;

/**
 * One run of the job on one engine, with new processes and a new store.
 *
 * @param perSecond how many values the job updates in a second
 * @param agents how many agents Cairn has; the parallelism is the same, but at least 2
 * @param older the checkout or unpacked archive of the engine {@code OLDER}
 */
record CommitRun(
    Store.Kind store,
    Sink sink,
    int perSecond,
    int agents,
    Path older,
    Duration warmup,
    Duration measured) {
  static final String MAIN = "io.cairn.benchmarks.sql.CommitWaitJob";
  private static final int KEYS_PER_MEGABYTE = 1_000;
  static final String NONE = "none";

  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration FILLING = Duration.ofMinutes(20);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);

  enum Sink {
    /** The job generates its input, and notes when it may commit. */
    NONE,
    /** From Kafka to a {@code read_committed} consumer. */
    KAFKA,
    /** From Kafka to a reader of a table. */
    POSTGRES
  }

  enum Engine {
    /** The Flink program on Cairn, with three coordinators. */
    CAIRN,
    /** The same on another release, which {@code --older} names. */
    OLDER,
    /** The same job in Cairn's own API, which needs a real sink. */
    CAIRN_API,
    /** Flink in one process without high availability, with RocksDB and its changelog. */
    CHANGELOG,
    /** The same with RocksDB alone. */
    ROCKSDB
  }

  record Setup(Engine engine, int megabytes, int intervalMillis) {
    @Override
    public String toString() {
      return "%s, %d MB, every %d ms"
          .formatted(engine.name().toLowerCase(Locale.ROOT), megabytes, intervalMillis);
    }
  }

  /**
   * The figures of the measured period.
   *
   * @param cores the processor time of the engine and of HDFS, divided by the period
   */
  record Result(
      double medianMillis,
      double p99Millis,
      double commitsPerSecond,
      double cores,
      double nameNodeCallsPerCommit,
      double dollarsPerMonth) {}

  private record Running(List<Long> pids, Closeable processes) implements Closeable {
    @Override
    public void close() throws IOException {
      processes.close();
    }
  }

  Result measure(Setup setup, Path work) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(work, "run-");
    Path samples = Files.createDirectory(directory.resolve("samples"));
    long keys = (long) setup.megabytes() * KEYS_PER_MEGABYTE;
    List<String> job = new ArrayList<>(List.of("" + samples, "" + keys, "" + perSecond));
    Result result;
    try (Store servers = Store.start(store, directory.resolve("store"));
        KafkaEnds ends =
            sink == Sink.NONE ? null : KafkaEnds.start(directory.resolve("kafka"), parallelism());
        PostgresEnd table = sink == Sink.POSTGRES ? PostgresEnd.start(samples) : null) {
      String broker = ends == null ? NONE : ends.address();
      String database = table == null ? NONE : table.url();
      job.addAll(
          List.of(
              broker,
              database,
              "parallelism.default=" + parallelism(),
              "state.backend.type=rocksdb",
              "execution.checkpointing.incremental=true",
              "execution.checkpointing.interval=" + setup.intervalMillis() + "ms",
              "execution.buffer-timeout.interval=5ms"));
      Map<String, String> environment = servers.environment(directory.resolve("hadoop"));
      try (Running engine =
          switch (setup.engine()) {
            case CAIRN ->
                onCairn(CairnCluster.HOME, servers, environment, cluster -> cluster.run(MAIN, job));
            case OLDER -> onCairn(older, servers, environment, cluster -> cluster.run(MAIN, job));
            case CAIRN_API ->
                onCairn(
                    CairnCluster.HOME,
                    servers,
                    environment,
                    cluster -> {
                      submitOwn(cluster, broker, database, parallelism());
                      cluster.job().set("intervalMillis", setup.intervalMillis());
                    });
            case CHANGELOG, ROCKSDB ->
                onFlink(setup.engine(), job, servers, environment, directory);
          }) {
        if (ends != null) {
          ends.begin(keys, () -> perSecond, samples);
        }
        result = watch(engine, servers, samples);
      }
    }
    Directories.delete(directory.resolve("store"));
    return result;
  }

  private int parallelism() {
    return Math.max(2, agents);
  }

  /** Submits the job of Cairn's own API. */
  static void submitOwn(CairnCluster cluster, String broker, String database, int parallelism)
      throws IOException, InterruptedException {
    cluster.run(
        UpdatesJob.class,
        Map.of("kafka", broker, "database", database, "parallelism", "" + parallelism),
        UpdatesJob.class,
        Kafka.class,
        Producer.class,
        Database.class,
        Driver.class);
  }

  private interface Submission {
    void to(CairnCluster cluster) throws IOException, InterruptedException;
  }

  private Running onCairn(Path home, Store servers, Map<String, String> environment, Submission job)
      throws IOException, InterruptedException {
    CairnCluster cluster =
        CairnCluster.startOn(
            home, servers.root() + "/cairn", servers.settings(), environment, agents);
    try {
      job.to(cluster);
      return new Running(cluster.pids(), cluster);
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private static Running onFlink(
      Engine engine, List<String> job, Store servers, Map<String, String> environment, Path work)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            Contender.withFlinkSql(CairnCluster.jvm(CairnCluster.HEAP_MIB), MAIN, work));
    command.addAll(job);
    command.addAll(
        List.of(
            "rest.bind-address=127.0.0.1",
            "fs.allowed-fallback-filesystems=s3a",
            "taskmanager.memory.managed.size=" + CairnCluster.STATE_MIB + "m",
            "execution.checkpointing.dir=" + servers.root() + "/flink",
            "state.changelog.enabled=" + (engine == Engine.CHANGELOG),
            "state.changelog.storage=filesystem",
            "state.changelog.dstl.dfs.base-path=" + servers.root() + "/changelog"));
    ChildProcess flink =
        Launch.of(command)
            .with(environment)
            .inOwnSession()
            .endingWithParent(Signal.KILL)
            .start("flink", work.resolve("flink.log"));
    return new Running(List.of(flink.pid()), flink::kill);
  }

  private Result watch(Running engine, Store servers, Path samples)
      throws IOException, InterruptedException {
    List<Long> pids = new ArrayList<>(engine.pids());
    pids.addAll(servers.pids());
    var unused = awaitPassing(0, FILLING, samples, pids);
    Thread.sleep(warmup.toMillis());
    double calls = -servers.nameNodeCalls();
    double dollars = -servers.dollars();
    double processorMillis = -processorMillis(pids);
    long from = System.currentTimeMillis();
    Thread.sleep(measured.toMillis());
    long to = System.currentTimeMillis();
    processorMillis += processorMillis(pids);
    calls += servers.nameNodeCalls();
    dollars += servers.dollars();
    Waits waits = awaitPassing(to, LONGEST_WAIT, samples, pids);
    double commits = waits.commits(writers(), from, to);
    return new Result(
        waits.percentile(50, from, to),
        waits.percentile(99, from, to),
        commits * 1e3 / (to - from),
        processorMillis / (to - from),
        calls / commits,
        dollars * MONTH.toMillis() / (to - from));
  }

  private int writers() {
    return sink == Sink.NONE ? parallelism() : 1;
  }

  /** Waits until the updates that were due by this time have been committed. */
  private Waits awaitPassing(long millis, Duration bound, Path samples, List<Long> pids)
      throws IOException, InterruptedException {
    for (long end = System.nanoTime() + bound.toNanos(); ; Thread.sleep(500)) {
      Waits waits = Waits.read(samples);
      if (waits.havePassed(writers(), millis)) {
        return waits;
      }
      if (System.nanoTime() - end > 0
          || pids.stream().anyMatch(pid -> ProcessHandle.of(pid).isEmpty())) {
        throw new IOException("the job commits nothing; run it with --keep, and read the logs");
      }
    }
  }

  private static double processorMillis(List<Long> pids) {
    return pids.stream()
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toMillis)
        .sum();
  }
}
