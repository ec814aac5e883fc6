package io.cairn.chaos.harness;

import io.cairn.chaos.check.AcksOnce;
import io.cairn.chaos.check.CheckpointDecisions;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.check.FaultsHit;
import io.cairn.chaos.check.LeaderTerms;
import io.cairn.chaos.check.Liveness;
import io.cairn.chaos.check.OutputComes;
import io.cairn.chaos.check.Round;
import io.cairn.chaos.check.StallAlarms;
import io.cairn.chaos.check.StandstillsTold;
import io.cairn.chaos.check.Undisturbed;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.nemesis.Named;
import io.cairn.chaos.nemesis.Nemeses;
import io.cairn.chaos.nemesis.Nemesis;
import io.cairn.chaos.scene.Chronicle;
import io.cairn.chaos.scene.LocalScene;
import io.cairn.chaos.workload.ChaosJob;
import io.cairn.chaos.workload.Site;
import io.cairn.chaos.workload.Workload;
import io.cairn.chaos.workload.Workloads;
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
 * One chaos run. It starts a cluster and the workloads, injects faults round by round, and then
 * checks all invariants. This class is not thread-safe.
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
    try (Chronicle chronicle = Chronicle.begin(keep.resolve("chronicle.jsonl"));
        LocalScene scene = LocalScene.start(work, options.scene(), progress)) {
      chronicle.add("run", Map.of("command", options.command()));
      try {
        return execute(scene, work, chronicle);
      } finally {
        KeptFiles.copy(scene, keep); // The logs are kept even if a checker throws.
      }
    } finally {
      KeptFiles.delete(work);
    }
  }

  private ChaosResult execute(LocalScene scene, Path work, Chronicle chronicle) throws Exception {
    CheckpointReader reader = new CheckpointReader(work, scene.struckFiles());
    OutputComes output = new OutputComes();
    StallAlarms movement = new StallAlarms(output);
    Rounds rounds = new Rounds(scene, chronicle, output);
    List<Verdict> verdicts = new ArrayList<>();
    StandstillsTold standstills = new StandstillsTold(options.intervalMillis());
    boolean whole;
    try (Observers observers =
        new Observers(
            scene,
            chronicle,
            workloads,
            reader,
            new Observers.Checks(standstills, output, movement))) {
      startWorkloads(
          new Site(scene, work, chronicle, options.intervalMillis(), options.seed()), reader);
      observers.start();
      whole = strike(rounds);
      output.over();
      verdicts.addAll(finishWorkloads(whole));
    }
    verdicts.addAll(new EndState(scene, reader).verdicts(whole));
    Map<String, List<HistoryEvent>> coordinators = coordinators(scene);
    List<Verdict> all = new ArrayList<>(judge(rounds.done(), coordinators));
    all.add(output.verdict());
    all.add(movement.verdict());
    all.add(standstills.verdict());
    all.add(acks(scene));
    all.addAll(verdicts);
    return new ChaosResult(
        options,
        rounds.done(),
        all,
        FaultsHit.count(asked(), rounds.done()),
        coordinators,
        chronicle,
        chronicle.now());
  }

  private void startWorkloads(Site site, CheckpointReader reader) throws Exception {
    for (String name : options.workloads()) {
      progress.accept("starting the workload " + name);
      Workload workload = Workloads.named(name, reader, root);
      workload.start(site);
      workloads.add(workload);
    }
    for (ChaosJob job : jobs()) {
      job.awaitCompletedAbove(1); // By then the job has state, and uploads are incremental.
    }
  }

  private List<ChaosJob> jobs() {
    List<ChaosJob> jobs = new ArrayList<>();
    workloads.forEach(workload -> jobs.addAll(workload.jobs()));
    return jobs;
  }

  /**
   * Runs rounds until the time or the number of rounds is used up, and then runs the last round.
   *
   * <p>A fault that did not take effect gets one more round. This can happen because its moment
   * never came, for example when a job ended before its checkpoint had the awaited acks.
   *
   * @return false if the cluster did not recover from a fault
   */
  private boolean strike(Rounds rounds) throws Exception {
    Random random = new Random(options.seed());
    long until =
        options.minutes() > 0
            ? begun + (long) (options.minutes() * TimeUnit.MINUTES.toNanos(1))
            : Long.MAX_VALUE;
    List<String> order = new ArrayList<>();
    Set<String> missed = new HashSet<>();
    while (System.nanoTime() < until
        && (options.rounds() == 0 || rounds.done().size() < options.rounds() + missed.size())) {
      if (order.isEmpty()) {
        order.addAll(options.nemeses());
        Collections.shuffle(order, random);
      }
      String spec = order.remove(0);
      if (!play(rounds, spec, random)) {
        return false;
      }
      if (!rounds.done().get(rounds.done().size() - 1).hit() && missed.add(spec)) {
        order.add(spec);
      }
    }
    Nemesis last = new Named(LAST_NAME, Nemeses.all().named(LAST));
    return play(rounds, last, Moments.ACKS, random);
  }

  private boolean play(Rounds rounds, String spec, Random random) throws Exception {
    String[] parts = spec.split("@", 2);
    Nemesis nemesis = Nemeses.all().named(parts[0]);
    String moment = parts.length == 2 ? parts[1] : Moments.drawn(nemesis.blast(), random);
    return play(rounds, nemesis, moment, random);
  }

  private boolean play(Rounds rounds, Nemesis nemesis, String moment, Random random)
      throws Exception {
    int number = rounds.done().size() + 1;
    progress.accept("round %d: %s at %s".formatted(number, nemesis.name(), moment));
    boolean whole = rounds.play(nemesis, moment, jobs(), random);
    Round last = rounds.done().get(number - 1);
    progress.accept(
        "round %d: %s; %s; %s"
            .formatted(
                number,
                last.hit() ? last.evidence() : "NOT HIT " + last.moment(),
                last.flights().stream()
                    .map(each -> each.job() + " " + each.checkpoint() + " " + each.outcome())
                    .toList(),
                whole
                    ? "recovered after " + (last.recovered() - last.healed()) + " ms"
                    : "NOT RECOVERED: " + last.moment()));
    return whole;
  }

  private List<Verdict> finishWorkloads(boolean whole) throws Exception {
    List<Verdict> verdicts = new ArrayList<>();
    for (Workload workload : workloads) {
      progress.accept("ending the workload " + workload.name());
      try {
        if (whole) {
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

  private List<Verdict> judge(List<Round> rounds, Map<String, List<HistoryEvent>> coordinators) {
    return List.of(
        FaultsHit.judge(asked(), rounds),
        Liveness.judge(rounds, ChaosJob.BOUND.toMillis()),
        Undisturbed.judge(rounds),
        CheckpointDecisions.judge(coordinators),
        LeaderTerms.judge(coordinators));
  }

  /**
   * Checks the agents' histories one at a time. After a run of half an hour, they would not all fit
   * into memory together.
   */
  private static Verdict acks(LocalScene scene) throws IOException {
    AcksOnce acks = new AcksOnce();
    for (String agent : scene.agents()) {
      acks.read(agent, HistoryReader.read(scene.history(agent)));
    }
    return acks.verdict();
  }

  private List<String> asked() {
    return options.nemeses().stream().map(spec -> spec.split("@", 2)[0]).distinct().toList();
  }

  private static Map<String, List<HistoryEvent>> coordinators(LocalScene scene) throws IOException {
    Map<String, List<HistoryEvent>> histories = new LinkedHashMap<>();
    for (String name : scene.everCoordinators()) {
      histories.put(name, HistoryReader.read(scene.history(name)));
    }
    return histories;
  }
}
