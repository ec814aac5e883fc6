package io.cairn.benchmarks.commit;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.sqlcluster.CairnCluster;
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

/**
 * One run of the job on one engine, with new processes and a new store.
 *
 * @param kafka whether the job reads from and writes to Kafka
 */
record CommitRun(Store.Kind store, boolean kafka, Duration warmup, Duration measured) {
  static final String MAIN = "io.cairn.benchmarks.sql.CommitWaitJob";
  private static final int KEYS_PER_MEGABYTE = 1_000;
  private static final int UPDATES_PER_SECOND = 2_000;
  private static final int HEAP_MIB = 2_048;
  private static final int STATE_MIB = 512;
  private static final Duration FILLING = Duration.ofMinutes(20);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);

  enum Engine {
    /** Three coordinators and one agent. */
    CAIRN,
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
      double nameNodeCallsPerCommit) {}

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
    List<String> job = new ArrayList<>(List.of("" + samples, "" + keys, "" + UPDATES_PER_SECOND));
    Result result;
    try (Store servers = Store.start(store, directory.resolve("store"));
        KafkaEnds ends = kafka ? KafkaEnds.start(directory.resolve("kafka")) : null) {
      job.addAll(
          List.of(
              ends == null ? "none" : ends.address(),
              "state.backend.type=rocksdb",
              "execution.checkpointing.incremental=true",
              "execution.checkpointing.interval=" + setup.intervalMillis() + "ms",
              "execution.buffer-timeout.interval=5ms"));
      Map<String, String> environment = servers.environment(directory.resolve("hadoop"));
      try (Running engine =
          setup.engine() == Engine.CAIRN
              ? onCairn(job, servers, environment)
              : onFlink(setup.engine(), job, servers, environment, directory)) {
        if (ends != null) {
          ends.begin(keys, () -> UPDATES_PER_SECOND, samples);
        }
        result = watch(engine, servers, samples);
      }
    }
    Directories.delete(directory.resolve("store"));
    return result;
  }

  private static Running onCairn(List<String> job, Store servers, Map<String, String> environment)
      throws IOException, InterruptedException {
    CairnCluster cluster =
        CairnCluster.startOn(
            servers.root() + "/cairn", servers.settings(), environment, HEAP_MIB, STATE_MIB);
    try {
      cluster.run(MAIN, job);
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
        new ArrayList<>(Contender.withFlinkSql(CairnCluster.jvm(HEAP_MIB), MAIN, work));
    command.addAll(job);
    command.addAll(
        List.of(
            "rest.bind-address=127.0.0.1",
            "fs.allowed-fallback-filesystems=s3a",
            "taskmanager.memory.managed.size=" + STATE_MIB + "m",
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
    double processorMillis = -processorMillis(pids);
    long from = System.currentTimeMillis();
    Thread.sleep(measured.toMillis());
    long to = System.currentTimeMillis();
    processorMillis += processorMillis(pids);
    calls += servers.nameNodeCalls();
    Waits waits = awaitPassing(to, LONGEST_WAIT, samples, pids);
    double commits = waits.commits(writers(), from, to);
    return new Result(
        waits.percentile(50, from, to),
        waits.percentile(99, from, to),
        commits * 1e3 / (to - from),
        processorMillis / (to - from),
        calls / commits);
  }

  private int writers() {
    return kafka ? 1 : 2;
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
