package io.cairn.chaos.harness;

import io.cairn.agent.Directories;
import io.cairn.chaos.check.CheckpointAlarmChecker;
import io.cairn.chaos.check.CheckpointDecisions;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.check.LeaderTerms;
import io.cairn.chaos.check.OutputAlarmChecker;
import io.cairn.chaos.check.OutputChecker;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.cluster.ChaosClusterPlan;
import io.cairn.chaos.cluster.RunHistory;
import io.cairn.chaos.cluster.StoreKind;
import io.cairn.chaos.faults.net.OwnNetwork;
import io.cairn.chaos.gray.GrayBackend;
import io.cairn.chaos.gray.GrayChecks;
import io.cairn.chaos.gray.GrayOptions;
import io.cairn.chaos.gray.GrayRounds;
import io.cairn.chaos.workload.ChaosJobs;
import io.cairn.chaos.workload.SequenceWorkload;
import io.cairn.chaos.workload.Workload;
import io.cairn.chaos.workload.WorkloadContext;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One run of the suite {@code gray}. It has the observers and the final checks of a {@link
 * ChaosRun}, but its rounds are {@link GrayRounds}. This class is not thread-safe.
 */
final class GrayRun {
  private static final int COORDINATORS = 3;

  /** Each agent has room for all tasks, and a sick one has three healthy peers. */
  private static final int AGENTS = 4;

  private static final long INTERVAL_MILLIS = 1_000;

  /** The result of a run, with the lines of its table of times. */
  record Result(List<Verdict> verdicts, int rounds, List<String> table) {}

  private final GrayOptions options;
  private final Consumer<String> progress;
  private final List<SequenceWorkload> workloads =
      List.of(SequenceWorkload.wide("first"), SequenceWorkload.wide("second"));

  GrayRun(GrayOptions options, Consumer<String> progress) {
    this.options = options;
    this.progress = progress;
  }

  /** Runs the suite in a new process with its own network, and returns the exit code. */
  static int launch(GrayOptions options) throws IOException, InterruptedException {
    Optional<String> missing = GrayBackend.missing();
    if (missing.isPresent()) {
      throw new IllegalArgumentException("the suite gray cannot run here: " + missing.get());
    }
    List<String> arguments = new ArrayList<>(options.arguments());
    arguments.addAll(List.of("--keep", options.keep().toString()));
    Jvm jvm = Jvm.ofCairn().quick(2_048).with("-Dcairn.log.others=OFF");
    // Without the optimizing compiler, the servers of HDFS start sooner.
    jvm.with(
        "-D"
            + Jvm.TEST_OPTIONS
            + "="
            + System.getProperty(Jvm.TEST_OPTIONS, "-XX:TieredStopAtLevel=1"));
    Path log = Files.createDirectories(options.keep()).resolve("run.log");
    return OwnNetwork.run(jvm, ChaosMain.class, arguments, log);
  }

  /** Executes the run in this process, which {@link #launch} must have started. */
  Result execute() throws Exception {
    Path work = Files.createTempDirectory("cairn-gray-work-");
    var plan =
        new ChaosClusterPlan(COORDINATORS, AGENTS, false, StoreKind.HDFS, Set.of(), options.seed());
    try (RunHistory history = RunHistory.begin(options.keep().resolve("chronicle.jsonl"));
        GrayBackend backend = new GrayBackend(work);
        ChaosCluster cluster = ChaosCluster.start(work, plan, backend, progress)) {
      try {
        return execute(
            new WorkloadContext(cluster, work, history, INTERVAL_MILLIS, 0, true, options.seed()),
            backend);
      } finally {
        KeptFiles.copy(cluster, options.keep(), progress);
      }
    } finally {
      Directories.delete(work);
    }
  }

  private Result execute(WorkloadContext context, GrayBackend backend) throws Exception {
    ChaosCluster cluster = context.cluster();
    for (SequenceWorkload workload : workloads) {
      workload.start(context);
    }
    workloads.forEach(workload -> ChaosJobs.awaitCompletedAbove(workload.job(), 1));
    List<Workload> all = List.copyOf(workloads);
    CheckpointReader reader = new CheckpointReader(context.directory(), cluster.damagedFiles());
    OutputChecker output = new OutputChecker();
    var usual =
        new Observers.Checks(
            new CheckpointAlarmChecker(INTERVAL_MILLIS), output, new OutputAlarmChecker(output));
    GrayChecks checks = new GrayChecks(progress);
    GrayRounds rounds = new GrayRounds(options, context, backend, workloads, checks, progress);
    List<Verdict> verdicts = new ArrayList<>();
    boolean recovered;
    try (Observers observers = new Observers(cluster, context.runHistory(), all, reader, usual)) {
      observers.start();
      recovered = rounds.run(output);
      output.over();
      verdicts.addAll(ChaosRun.finishWorkloads(all, recovered, progress));
    }
    verdicts.addAll(rounds.verdicts());
    verdicts.addAll(new EndState(cluster, reader).verdicts(recovered));
    Map<String, List<HistoryEvent>> coordinators = ChaosRun.coordinators(cluster);
    checks.read(coordinators.values());
    verdicts.addAll(0, checks.verdicts());
    verdicts.add(CheckpointDecisions.judge(coordinators));
    verdicts.add(LeaderTerms.judge(coordinators));
    verdicts.add(ChaosRun.acks(cluster));
    verdicts.add(output.verdict());
    verdicts.add(usual.outputAlarms().verdict());
    verdicts.add(usual.checkpointAlarms().verdict());
    return new Result(verdicts, rounds.count(), checks.table());
  }
}
