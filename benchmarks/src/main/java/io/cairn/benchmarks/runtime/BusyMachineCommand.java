package io.cairn.benchmarks.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.BusyLoops;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Surroundings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code bin/bench busy}, which counts false alarms when a calm machine is suddenly
 * overloaded. The timeouts of a cluster adapt to its machine, so this is their worst case: they are
 * at their shortest when the load begins.
 */
@Command(
    name = "busy",
    description = {
      "Starts a cluster with a job, and then 50 busy processes. Counts the Raft terms that begin,"
          + " and the living agents that are declared lost. Older releases take turns with this"
          + " build."
    },
    mixinStandardHelpOptions = true)
public final class BusyMachineCommand implements Callable<Integer> {
  private static final String THIS_BUILD = "this build";
  private static final Duration CALM = Duration.ofSeconds(10);
  private static final int MOST_TERMS = 2;
  private static final int TASKS = 2;
  private static final int KEYS = 1_000;
  private static final int RECORDS_PER_SECOND = 100;
  private static final int INTERVAL_MILLIS = 10_000;
  private static final int POLL_MILLIS = 200;

  @Mixin private final ReportOptions output = new ReportOptions();

  @Option(
      names = "--older",
      paramLabel = "NAME=DIRECTORY",
      description = "An older release, and the directory with all its jars. May be repeated.")
  private Map<String, Path> older = new LinkedHashMap<>();

  @Option(names = "--rounds", defaultValue = "5", description = "Runs of each release (5).")
  private int rounds;

  @Option(names = "--seconds", defaultValue = "100", description = "Duration of the load (100).")
  private int seconds;

  @Option(names = "--keep", description = "Keeps the data and the logs of the clusters.")
  private boolean keep;

  /** What happened in one run, from the start of the load until the cluster had a leader again. */
  record FalseAlarms(long terms, int agentsLost) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Map<String, Surroundings> releases = new LinkedHashMap<>();
    releases.put(THIS_BUILD, Surroundings.loopback());
    older.forEach((name, jars) -> releases.put(name, new OlderRelease(jars)));
    Map<String, List<FalseAlarms>> runs = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (Map.Entry<String, Surroundings> release : releases.entrySet()) {
        FalseAlarms run = measure(release.getValue());
        System.err.printf(
            "%s: %d terms, %d agents lost%n", release.getKey(), run.terms(), run.agentsLost());
        runs.computeIfAbsent(release.getKey(), name -> new ArrayList<>()).add(run);
      }
    }
    BenchReport report = new BenchReport("busy");
    report.setting("rounds", rounds);
    report.setting("seconds", seconds);
    runs.forEach((name, all) -> report(name, all, report));
    output.publish(report);
    return 0;
  }

  private static void report(String name, List<FalseAlarms> runs, BenchReport report) {
    List<Double> terms = runs.stream().map(run -> (double) run.terms()).toList();
    report.metric(name + ": terms, median", Contender.median(terms), null);
    report.metric(
        name + ": terms, most",
        terms.stream().max(Double::compare).orElse(0.0),
        name.equals(THIS_BUILD) ? Target.atMost(MOST_TERMS) : null);
    report.metric(
        name + ": agents lost, in all",
        runs.stream().mapToInt(FalseAlarms::agentsLost).sum(),
        null);
    report.detail(name, runs);
  }

  private FalseAlarms measure(Surroundings release) throws IOException, InterruptedException {
    ClusterPlan plan = ClusterPlan.small("cairn-bench", ClusterPlan.Store.FILE, keep);
    try (MeasuredCluster cluster = MeasuredCluster.start(plan, release)) {
      LocalCluster processes = cluster.processes();
      if (keep) {
        System.err.println("  kept: " + processes.directory());
      }
      cluster.submit(TASKS, KEYS, RECORDS_PER_SECOND, INTERVAL_MILLIS);
      TimeUnit.MILLISECONDS.sleep(CALM.toMillis());
      long begun = System.currentTimeMillis();
      Duration bound = Duration.ofSeconds(seconds).plusMinutes(2);
      BusyLoops busy = BusyLoops.start(bound, processes.log("busy"));
      try (busy) {
        TimeUnit.SECONDS.sleep(seconds);
      }
      cluster.await("a leader", POLL_MILLIS, () -> !cluster.leader().isEmpty());
      return count(processes, begun);
    }
  }

  /** Reads the coordinators' histories, which have the same form in all releases. */
  private static FalseAlarms count(LocalCluster cluster, long sinceMillis) throws IOException {
    long termBefore = 0;
    long term = 0;
    Set<Long> losses = new HashSet<>(); // Every replica reports a loss, with the same log index.
    for (String coordinator : cluster.coordinators()) {
      for (JsonNode event : HistoryTimeline.read(cluster.history(coordinator), 0, Long.MAX_VALUE)) {
        term = Math.max(term, event.path("term").asLong());
        if (event.path("at").asLong() < sinceMillis) {
          termBefore = Math.max(termBefore, event.path("term").asLong());
        } else if (event.path("kind").asText().equals("agent")
            && event.path("state").asText().equals("LOST")) {
          losses.add(event.path("index").asLong());
        }
      }
    }
    return new FalseAlarms(term - termBefore, losses.size());
  }
}
