package io.cairn.benchmarks.storage;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.cli.hdfs.HdfsServers;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code bin/bench storage}, which measures uploads and restores of snapshots on a real
 * HDFS.
 */
@Command(
    name = "storage",
    description = {
      "Measures how fast the snapshots of two tasks are uploaded to a real HDFS and restored"
          + " from it. The NameNode and the DataNode run in separate processes, with replication"
          + " 1. For comparison, the same run copies the same bytes with Hadoop's shell (-put and"
          + " -get, with 1 and 4 streams) and writes them to the raw disk.",
      "COMPACTION needs no HDFS. It measures the checkpoints of one large task for 30 minutes.",
      "STATE measures the commands of 'cairn state' on 0.6, 2 and 6 GB in HDFS."
    },
    mixinStandardHelpOptions = true)
public final class StorageCommand implements Callable<Integer> {
  /** The long benchmarks, which have states of their own. */
  private static final EnumSet<Benchmark> SEPARATE =
      EnumSet.of(Benchmark.COMPACTION, Benchmark.STATE);

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions place = new WorkOptions();
  @Mixin private final CompactionOptions compaction = new CompactionOptions();

  @Option(
      names = "--size-mib",
      paramLabel = "N",
      defaultValue = "1024",
      description = "The total state size of the two tasks (default ${DEFAULT-VALUE}).")
  private int sizeMib;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Rounds of each comparison; the median is reported (default ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--checkpoints",
      paramLabel = "N",
      defaultValue = "30",
      description = "The number of incremental checkpoints (default ${DEFAULT-VALUE}).")
  private int checkpoints;

  @Option(
      names = "--only",
      paramLabel = "BENCHMARK",
      split = ",",
      description = "Run only these: ${COMPLETION-CANDIDATES} (default: all but the last two).")
  private Set<Benchmark> selected = EnumSet.complementOf(SEPARATE);

  @Option(
      names = "--checkpoint-mb",
      paramLabel = "N",
      split = ",",
      description = "The sizes for STATE, the smallest first (default 600,2000,6000).")
  private List<Integer> stateMegabytes = List.of(600, 2_000, 6_000);

  /** The benchmarks that {@code --only} can select. */
  enum Benchmark {
    FULL,
    RESTORE,
    INCREMENTAL,
    SMALL,
    COMPACTION,
    STATE
  }

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("storage");
    if (selected.contains(Benchmark.COMPACTION)) {
      place.run(work -> CompactionCheckpoints.measure(compaction, work.resolve("large"), report));
    }
    if (selected.contains(Benchmark.STATE)) {
      place.run(work -> StateCommands.measure(stateMegabytes, work, report));
    }
    if (!SEPARATE.containsAll(selected)) {
      measureOnHdfs(report);
    }
    output.publish(report);
    return 0;
  }

  private void measureOnHdfs(BenchReport report) throws Exception {
    report.setting("stateMib", sizeMib);
    report.setting("tasks", BenchTasks.COUNT);
    report.setting("rounds", rounds);
    report.setting("rounds before", Bench.ROUNDS_OF_WARMUP);
    report.setting("incrementalCheckpoints", checkpoints);
    report.setting("hdfs", "1 NameNode, 1 DataNode, own processes, replication 1");
    place.run(work -> measure(work, report));
  }

  private void measure(Path work, BenchReport report) throws Exception {
    try (HdfsServers hdfs = HdfsServers.start(work.resolve("hdfs"), Map.of());
        BenchTasks tasks = BenchTasks.fill(work.resolve("tasks"), sizeMib, hdfs.uri())) {
      Bench bench = new Bench(hdfs.uri(), work, new HostMemory(work), tasks, rounds, report);
      if (selected.contains(Benchmark.FULL) || selected.contains(Benchmark.RESTORE)) {
        // The restore benchmark reads what this call uploads.
        FullUploads.run(bench, selected.contains(Benchmark.FULL));
      }
      if (selected.contains(Benchmark.RESTORE)) {
        FullRestores.measure(bench);
      }
      if (selected.contains(Benchmark.INCREMENTAL)) {
        IncrementalCheckpoints.measure(bench, checkpoints);
      }
      if (selected.contains(Benchmark.SMALL)) {
        SmallStates.measure(bench);
      }
    }
  }
}
