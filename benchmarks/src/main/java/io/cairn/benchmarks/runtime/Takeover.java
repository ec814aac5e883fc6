package io.cairn.benchmarks.runtime;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.runtime.TakeoverCluster.Victim;
import io.cairn.benchmarks.runtime.TakeoverOptions.Case;
import io.cairn.benchmarks.runtime.TakeoverOptions.Size;
import io.cairn.benchmarks.runtime.TakeoverRun.Moved;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The benchmark {@code takeover}, which measures how long output stops when an agent is lost or its
 * tasks are moved. For each size, one cluster fills the state once and then goes through all cases.
 * {@link TakeoverRun} defines the measurements. This class is not thread-safe.
 */
final class Takeover {
  private static final Target ONE_SECOND = Target.atMost(1_000);
  private static final long FAST_INTERVAL_MILLIS = 100;
  private static final Duration FAST_WARMUP = Duration.ofSeconds(4);
  private static final Duration FAST_PERIOD = Duration.ofSeconds(8);

  private final TakeoverOptions options;
  private final RuntimeSettings settings;
  private final BenchReport report;
  private final Map<Size, Double> killMillis = new EnumMap<>(Size.class);
  private boolean complete = true;

  /** The measurements on one cluster. */
  private interface Part {
    void measure() throws IOException, InterruptedException;
  }

  Takeover(TakeoverOptions options, RuntimeSettings settings, BenchReport report) {
    this.options = options;
    this.settings = settings;
    this.report = report;
  }

  /**
   * Runs the selected cases. If the measurements on one cluster fail, those on the others still
   * run.
   *
   * @return whether all measurements worked, and all output was exact
   */
  boolean measure() throws InterruptedException {
    report.setting("store", options.storeMegabytes + " MB/s each way, for all processes together");
    report.setting("state", options.statePercent + " % of the named sizes");
    options.sizes().forEach(size -> report.setting("repetitions " + size, repetitions(size)));
    for (Size size : options.sizes()) {
      attempt("Cairn with the size " + size, () -> cairn(size));
    }
    Double small = killMillis.get(Size.NONE);
    Double large = killMillis.get(Size.GB4);
    if (small != null && large != null) {
      report.metric("kill4GbOverNoState", large / small, Target.atMost(1.2));
    }
    if (options.has(Case.STANDBY_COST)) {
      System.err.println("takeover: " + Case.STANDBY_COST);
      attempt("the cost of standbys", () -> StandbyCost.measure(options, settings, report));
    }
    for (Size size : options.sizes()) {
      attempt("Flink with the size " + size, () -> flink(size));
    }
    return complete;
  }

  private void attempt(String what, Part part) throws InterruptedException {
    try {
      part.measure();
    } catch (IOException | RuntimeException e) {
      complete = false;
      report.setting("FAILED: " + what, e.toString());
      System.err.println("FAILED: " + what + ": " + e);
    }
  }

  private int repetitions(Size size) {
    return Math.min(size.repetitions, options.repetitions);
  }

  private List<Case> selected(Size size, Case first, Case last) {
    return EnumSet.range(first, last).stream()
        .filter(options::has)
        .filter(
            each ->
                size == Size.NONE
                    || (each != Case.KILL_WITHOUT_STANDBY && each != Case.COMMIT_RATE))
        .toList();
  }

  private void cairn(Size size) throws IOException, InterruptedException {
    List<Case> cases = selected(size, Case.KILL, Case.COMMIT_RATE);
    if (cases.isEmpty()) {
      return;
    }
    System.err.println("takeover: Cairn, " + size);
    try (TakeoverRun run = new TakeoverRun(options, options.workload(size), size.tasks);
        CairnTakeover cluster = CairnTakeover.start(run, options, settings)) {
      cluster.fill();
      for (Case each : cases) {
        System.err.println("takeover: " + each + ", " + size);
        boolean moves = each == Case.DRAIN || each == Case.RESCALE || each == Case.UPGRADE;
        cluster.standbys(moves ? options.moveWithStandbys : each == Case.KILL || each == Case.STOP);
        cluster.shortLease(each == Case.STOP);
        cairn(each, size, run, cluster);
      }
    }
  }

  private void cairn(Case each, Size size, TakeoverRun run, CairnTakeover cluster)
      throws IOException, InterruptedException {
    Target twoSeconds = Target.atMost(2_000);
    switch (each) {
      case KILL -> {
        List<Double> millis = losses(run, cluster, Signal.KILL, repetitions(size));
        publish("kill" + size.label, millis, ONE_SECOND, twoSeconds);
        killMillis.put(size, Contender.median(millis));
      }
      case STOP -> {
        List<Double> millis = losses(run, cluster, Signal.STOP, repetitions(size));
        publish("stop" + size.label, millis, Target.atMost(2_500), null);
      }
      case KILL_WITHOUT_STANDBY -> {
        List<Double> millis = losses(run, cluster, Signal.KILL, repetitions(size));
        publish("killWithoutStandby" + size.label, millis, ONE_SECOND, twoSeconds);
      }
      case DRAIN -> drains(size, run, cluster);
      case RESCALE -> rescales(size, run, cluster);
      case UPGRADE -> upgrades(size, run, cluster);
      case COMMIT_RATE -> commitRate(run, cluster);
      default -> throw new IllegalArgumentException(each + " does not run on this cluster");
    }
  }

  private static List<Double> losses(
      TakeoverRun run, TakeoverCluster cluster, Signal signal, int repetitions)
      throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    for (int repetition = 0; repetition < repetitions; repetition++) {
      millis.add(run.lose(cluster, signal));
    }
    run.requireExact();
    return millis;
  }

  private void drains(Size size, TakeoverRun run, CairnTakeover cluster)
      throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    List<Victim> victims = new ArrayList<>();
    TakeoverRun.Move drain =
        () -> {
          Victim victim = cluster.victim();
          victims.add(victim);
          cluster.drain(victim.process().name());
          return "drain of " + victim;
        };
    for (int repetition = 0; repetition < repetitions(size); repetition++) {
      millis.add(run.move(cluster, size.tasks, drain).pauseMillis());
      cluster.replace(victims.get(repetition));
    }
    run.requireExact();
    publish("drainPause" + size.label, millis, ONE_SECOND, null);
  }

  /** Rescales up and down in turn. Each direction counts as one repetition. */
  private void rescales(Size size, TakeoverRun run, CairnTakeover cluster)
      throws IOException, InterruptedException {
    List<Moved> up = new ArrayList<>();
    List<Moved> down = new ArrayList<>();
    for (int repetition = 0; repetition < repetitions(size); repetition += 2) {
      up.add(rescale(run, cluster, size.tasks + 1));
      down.add(rescale(run, cluster, size.tasks));
    }
    run.requireExact();
    publishRescales("rescaleUp", size, up);
    publishRescales("rescaleDown", size, down);
  }

  private static Moved rescale(TakeoverRun run, CairnTakeover cluster, int tasks)
      throws IOException, InterruptedException {
    return run.move(
        cluster,
        tasks,
        () -> {
          cluster.rescale(tasks);
          return "rescale to " + tasks;
        });
  }

  private void publishRescales(String name, Size size, List<Moved> moves) {
    List<Double> millis = moves.stream().map(Moved::pauseMillis).toList();
    List<Double> uploaded = moves.stream().map(Moved::uploadedMegabytes).toList();
    publish(name + "Pause" + size.label, millis, ONE_SECOND, null);
    report.metric(name + "Uploaded" + size.label + "MaxMb", Collections.max(uploaded), null);
    report.detail(name + "Uploaded" + size.label + "Mb", uploaded);
  }

  /**
   * Reports the whole gap between two commits, because an upgrade does not wait for the interval.
   */
  private void upgrades(Size size, TakeoverRun run, CairnTakeover cluster)
      throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    for (int repetition = 0; repetition < repetitions(size); repetition++) {
      Moved moved = run.move(cluster, size.tasks, cluster::upgrade);
      cluster.requireUpgraded();
      millis.add(moved.pauseMillis() + TakeoverCluster.INTERVAL_MILLIS);
    }
    run.requireExact();
    publish("upgradeGap" + size.label, millis, Target.atMost(2_000), Target.atMost(2_000));
  }

  private void commitRate(TakeoverRun run, CairnTakeover cluster)
      throws IOException, InterruptedException {
    cluster.measured().job().set("intervalMillis", FAST_INTERVAL_MILLIS);
    run.settle(cluster);
    Thread.sleep(FAST_WARMUP.toMillis());
    double rate = run.commitsPerSecond(FAST_PERIOD);
    TakeoverRun.say("%.1f commits per second at an interval of %d ms", rate, FAST_INTERVAL_MILLIS);
    run.requireExact();
    report.metric("commitsPerSecondAt100Ms", rate, Target.atLeast(8.5));
  }

  private void flink(Size size) throws IOException, InterruptedException {
    List<Case> cases = selected(size, Case.FLINK_KILL, Case.FLINK_TUNED_STOP);
    if (cases.isEmpty()) {
      return;
    }
    System.err.println("takeover: Flink, " + size);
    int repetitions = Math.min(repetitions(size), options.flinkRepetitions);
    try (TakeoverRun run = new TakeoverRun(options, options.workload(size), size.tasks);
        FlinkTakeover cluster = new FlinkTakeover(run, settings)) {
      cluster.fill();
      boolean tuned = false;
      for (Case each : cases) {
        System.err.println("takeover: " + each + ", " + size);
        if (!tuned && (each == Case.FLINK_TUNED_KILL || each == Case.FLINK_TUNED_STOP)) {
          report.setting("timeout of tuned Flink", options.flinkTimeoutMillis + " ms");
          cluster.tune(options.flinkTimeoutMillis);
          tuned = true;
        }
        boolean kill = each == Case.FLINK_KILL || each == Case.FLINK_TUNED_KILL;
        List<Double> millis = losses(run, cluster, kill ? Signal.KILL : Signal.STOP, repetitions);
        String name = (tuned ? "flinkTuned" : "flink") + (kill ? "Kill" : "Stop") + size.label;
        report.limit(name + "P50Ms", Contender.median(millis));
        summarize(name, millis);
      }
    }
  }

  private void publish(String name, List<Double> millis, Target median, @Nullable Target longest) {
    report.metric(name + "P50Ms", Contender.median(millis), median);
    report.metric(name + "MaxMs", Collections.max(millis), longest);
    summarize(name, millis);
  }

  private void summarize(String name, List<Double> millis) {
    report.detail(name + "Ms", millis);
    TakeoverRun.say(
        "%s: median of %d %.2f s, longest %.2f s",
        name, millis.size(), Contender.median(millis) / 1e3, Collections.max(millis) / 1e3);
  }
}
