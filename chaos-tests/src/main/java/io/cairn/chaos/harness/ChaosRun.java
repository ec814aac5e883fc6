package io.cairn.chaos.harness;

import io.cairn.agent.Directories;
import io.cairn.chaos.check.AckChecker;
import io.cairn.chaos.check.BlastRadiusChecker;
import io.cairn.chaos.check.CheckpointAlarmChecker;
import io.cairn.chaos.check.CheckpointDecisions;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.check.FaultsHit;
import io.cairn.chaos.check.LeaderTerms;
import io.cairn.chaos.check.Liveness;
import io.cairn.chaos.check.OutputAlarmChecker;
import io.cairn.chaos.check.OutputChecker;
import io.cairn.chaos.check.Round;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.cluster.RunHistory;
import io.cairn.chaos.nemesis.NamedNemesis;
import io.cairn.chaos.nemesis.Nemeses;
import io.cairn.chaos.nemesis.Nemesis;
import io.cairn.chaos.workload.ChaosJobs;
import io.cairn.chaos.workload.Workload;
import io.cairn.chaos.workload.WorkloadContext;
import io.cairn.chaos.workload.Workloads;
import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One chaos run. It starts a cluster and the workloads, runs a series of rounds, and then checks
 * all invariants. Each round waits for a chosen moment, injects a fault, heals it, and waits for
 * the cluster to recover. This class is not thread-safe.
 */
public final class ChaosRun {
  /**
   * The fault of the last round. It leaves a bare majority of the coordinators, which must still
   * make progress.
   */
  private static final String LAST = "kill-minority";

  private static final String LAST_NAME = "majority-only";

  private final ChaosOptions options;
  private final Path root;
  private final Consumer<String> progress;
  private final List<Workload> workloads = new ArrayList<>();
  private final long begun = System.nanoTime();

  /**
   * Creates a run without starting it.
   *
   * @param root the root directory of the source checkout
   * @param progress receives a line of text for each step of the run
   */
  public ChaosRun(ChaosOptions options, Path root, Consumer<String> progress) {
    this.options = options;
    this.root = root;
    this.progress = progress;
  }

  /**
   * Executes the run to its end. Violations are part of the result; an exception means that the run
   * itself could not be carried out.
   */
  public ChaosResult execute() throws Exception {
    Path keep = Files.createDirectories(options.keep().toAbsolutePath());
    Path work = Files.createTempDirectory("cairn-chaos-work-");
    try (RunHistory runHistory = RunHistory.begin(keep.resolve("chronicle.jsonl"));
        ChaosCluster cluster = ChaosCluster.start(work, options.clusterPlan(), progress)) {
      runHistory.add("run", Map.of("command", options.command()));
      try {
        return execute(cluster, work, runHistory);
      } finally {
        KeptFiles.copy(cluster, keep, progress); // The logs are kept even if a checker throws.
      }
    } finally {
      Directories.delete(work);
    }
  }

  private ChaosResult execute(ChaosCluster cluster, Path work, RunHistory runHistory)
      throws Exception {
    CheckpointReader reader = new CheckpointReader(work, cluster.damagedFiles());
    OutputChecker output = new OutputChecker();
    OutputAlarmChecker outputAlarms = new OutputAlarmChecker(output);
    Rounds rounds = new Rounds(cluster, runHistory, output, this::jobs);
    ClusterLoss loss = new ClusterLoss(cluster, workloads, reader);
    List<Verdict> verdicts = new ArrayList<>();
    CheckpointAlarmChecker checkpointAlarms = new CheckpointAlarmChecker(options.intervalMillis());
    boolean recovered;
    try (Observers observers =
        new Observers(
            cluster,
            runHistory,
            workloads,
            reader,
            new Observers.Checks(checkpointAlarms, output, outputAlarms))) {
      startWorkloads(
          new WorkloadContext(
              cluster,
              work,
              runHistory,
              options.intervalMillis(),
              options.standbyCopies(),
              false,
              options.seed()),
          reader);
      observers.start();
      recovered = runRounds(rounds, loss);
      output.over();
      verdicts.addAll(finishWorkloads(workloads, recovered, progress));
    }
    verdicts.addAll(new EndState(cluster, reader).verdicts(recovered));
    Map<String, List<HistoryEvent>> coordinators = coordinators(cluster);
    List<Verdict> all = new ArrayList<>(judge(rounds.done()));
    judgeHistories(cluster, coordinators).forEach(one -> all.add(loss.withLostClusters(one)));
    all.add(rounds.timeline());
    all.add(output.verdict());
    all.add(outputAlarms.verdict());
    all.add(checkpointAlarms.verdict());

    all.addAll(verdicts);
    return new ChaosResult(
        options,
        rounds.done(),
        all,
        FaultsHit.count(asked(), rounds.done()),
        coordinators,
        runHistory,
        runHistory.now());
  }

  private void startWorkloads(WorkloadContext context, CheckpointReader reader) throws Exception {
    for (String name : options.workloads()) {
      progress.accept("starting the workload " + name);
      Workload workload = Workloads.named(name, reader, root);
      workload.start(context);
      workloads.add(workload);
    }
    for (JobHandle job : jobs()) {
      // After its second checkpoint, a job has state and uploads it incrementally.
      ChaosJobs.awaitCompletedAbove(job, 1);
    }
  }

  private List<JobHandle> jobs() {
    List<JobHandle> jobs = new ArrayList<>();
    workloads.forEach(workload -> jobs.addAll(workload.jobs()));
    return jobs;
  }

  /**
   * Runs rounds until the time limit or the requested number of rounds is reached. Then runs one
   * last round, which kills a minority of the coordinators.
   *
   * <p>A fault that did not take effect gets one more round. This can happen when the chosen moment
   * never comes. For example, a fault may wait for a checkpoint to have some of its acks, and the
   * job may end before then.
   *
   * @return false if the cluster did not recover from a fault
   */
  private boolean runRounds(Rounds rounds, ClusterLoss loss) throws Exception {
    Random random = new Random(options.seed());
    long until =
        options.minutes() > 0
            ? begun + (long) (options.minutes() * TimeUnit.MINUTES.toNanos(1))
            : Long.MAX_VALUE;
    List<String> order = new ArrayList<>();
    Set<String> missed = new HashSet<>();
    while (System.nanoTime() < until
        && (options.rounds() == 0 || rounds.done().size() < options.rounds() + missed.size())) {
      if (options.lossEvery() > 0 && (rounds.done().size() + 1) % options.lossEvery() == 0) {
        if (!runRound(rounds, loss, drawn(loss, random), random)) {
          return false;
        }
        continue;
      }
      if (order.isEmpty()) {
        order.addAll(options.nemeses());
        Collections.shuffle(order, random);
      }
      String spec = order.remove(0);
      if (!runRound(rounds, spec, random)) {
        return false;
      }
      if (!rounds.done().get(rounds.done().size() - 1).hit() && missed.add(spec)) {
        order.add(spec);
      }
    }
    Nemesis last = new NamedNemesis(LAST_NAME, Nemeses.all().named(LAST));
    return runRound(rounds, last, Moments.ACKS, random);
  }

  private boolean runRound(Rounds rounds, String spec, Random random) throws Exception {
    String[] parts = spec.split("@", 2);
    Nemesis nemesis = Nemeses.all().named(parts[0]);
    String moment = parts.length == 2 ? parts[1] : drawn(nemesis, random);
    return runRound(rounds, nemesis, moment, random);
  }

  private String drawn(Nemesis nemesis, Random random) {
    return Moments.drawn(
        nemesis.blastRadius(),
        options.intervalMillis() <= FrequentCheckpoints.MAX_INTERVAL_MILLIS,
        random);
  }

  private boolean runRound(Rounds rounds, Nemesis nemesis, String moment, Random random)
      throws Exception {
    int number = rounds.done().size() + 1;
    progress.accept("round %d: %s at %s".formatted(number, nemesis.name(), moment));
    boolean recovered = rounds.runRound(nemesis, moment, random);
    Round last = rounds.done().get(number - 1);
    progress.accept(
        "round %d: %s; %s; %s"
            .formatted(
                number,
                last.hit() ? last.evidence() : "NOT HIT " + last.moment(),
                last.checkpoints().stream()
                    .map(each -> each.job() + " " + each.checkpoint() + " " + each.outcome())
                    .toList(),
                recovered
                    ? "recovered after " + (last.recovered() - last.healed()) + " ms"
                    : "NOT RECOVERED: " + last.moment()));
    return recovered;
  }

  static List<Verdict> finishWorkloads(
      List<Workload> workloads, boolean recovered, Consumer<String> progress) throws Exception {
    List<Verdict> verdicts = new ArrayList<>();
    for (Workload workload : workloads) {
      progress.accept("ending the workload " + workload.name());
      try {
        if (recovered) {
          verdicts.addAll(workload.finish());
        }
      } catch (AssertionError | java.util.concurrent.ExecutionException | RuntimeException e) {
        verdicts.add(
            Verdict.of(
                workload.name() + " comes to its end", 1, List.of(String.valueOf(e.getMessage()))));
      }
    }
    return verdicts;
  }

  private List<Verdict> judge(List<Round> rounds) {
    return List.of(
        FaultsHit.judge(asked(), rounds),
        Liveness.judge(rounds, ChaosJobs.BOUND.toMillis()),
        BlastRadiusChecker.judge(rounds));
  }

  static List<Verdict> judgeHistories(
      ChaosCluster cluster, Map<String, List<HistoryEvent>> coordinators) throws IOException {
    return List.of(
        CheckpointDecisions.judge(coordinators), LeaderTerms.judge(coordinators), acks(cluster));
  }

  /**
   * Checks the checkpoint acks in the agents' event histories. The histories are read one at a
   * time, because after a run of half an hour they would not all fit into memory together.
   */
  static Verdict acks(ChaosCluster cluster) throws IOException {
    AckChecker acks = new AckChecker();
    for (String agent : cluster.agents()) {
      acks.read(agent, HistoryReader.read(cluster.history(agent)));
    }
    return acks.verdict();
  }

  private List<String> asked() {
    return options.nemeses().stream().map(spec -> spec.split("@", 2)[0]).distinct().toList();
  }

  static Map<String, List<HistoryEvent>> coordinators(ChaosCluster cluster) throws IOException {
    Map<String, List<HistoryEvent>> histories = new LinkedHashMap<>();
    for (String name : cluster.everCoordinators()) {
      histories.put(name, HistoryReader.read(cluster.history(name)));
    }
    return histories;
  }
}
