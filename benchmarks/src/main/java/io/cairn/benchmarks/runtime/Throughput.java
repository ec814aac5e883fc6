package io.cairn.benchmarks.runtime;

import io.cairn.cli.cluster.ClusterPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Records per second of the keyed count without checkpoints and with one each second, in windows
 * that alternate within one run of one job: what else the machine does meets both.
 */
final class Throughput {
  private static final long INTERVAL_MILLIS = 1_000;

  /**
   * Before the first window: what is done once a second would else be interpreted for an hour, in
   * five processes on the cores that are measured.
   */
  private static final long WARMUP_INTERVAL_MILLIS = 100;

  /**
   * A window "with checkpoints" counts only if so many were completed each second. With fewer,
   * checkpoints would look cheaper than they are.
   */
  private static final double LEAST_COMPLETED_PER_SECOND = 0.95;

  private static final int WARMUP_RECORDS_PER_KEY = 4;
  private static final int POLL_MILLIS = 20;
  private static final int SLOTS = 8;
  private static final int PARALLELISM = 2;

  private static final long USUAL_ALIGNMENT_TIMEOUT_MILLIS = 500;

  private final ClusterPlan.Store store;
  private final RuntimeSettings settings;
  private final Compared compared;

  /** What every other window is without. */
  enum Compared {
    CHECKPOINTS,
    /** Checkpoints are taken in all windows. */
    OVERTAKING_BARRIERS
  }

  /**
   * A window.
   *
   * @param checkpoints whether it is with what is compared
   * @param completedPerSecond checkpoints that became COMPLETED in it
   * @param toldPercent what they cost, as the job tells
   */
  record Window(
      boolean checkpoints, double recordsPerSecond, double completedPerSecond, double toldPercent) {
    boolean counts() {
      return !checkpoints || completedPerSecond >= LEAST_COMPLETED_PER_SECOND;
    }

    Map<String, Object> shown() {
      return Map.of(
          "checkpoints", checkpoints,
          "recordsPerSecond", recordsPerSecond,
          "completedPerSecond", completedPerSecond,
          "counts", counts());
    }
  }

  Throughput(ClusterPlan.Store store, RuntimeSettings settings, Compared compared) {
    this.compared = compared;
    this.store = store;
    this.settings = settings;
  }

  List<Window> measure() throws IOException, InterruptedException {
    List<Window> windows = new ArrayList<>();
    try (MeasuredCluster cluster =
        MeasuredCluster.start(store, settings.agents(), SLOTS, settings)) {
      cluster.submit(PARALLELISM, settings.keys(), 0, WARMUP_INTERVAL_MILLIS);
      // By then nearly every key has a count, as it has in a job that runs for long.
      cluster.await(
          "each key to be seen",
          () -> cluster.records() > WARMUP_RECORDS_PER_KEY * settings.keys());
      Thread.sleep(settings.warmupSeconds() * 1_000L);
      System.err.printf("  %d checkpoints before%n", cluster.completed());
      cluster.checkpointEvery(INTERVAL_MILLIS);
      for (int round = 0; round < settings.rounds(); round++) {
        // Which comes first changes, since the job grows faster all the time.
        boolean withFirst = round % 2 == 1;
        windows.add(next(cluster, withFirst));
        windows.add(next(cluster, !withFirst));
      }
    }
    return windows;
  }

  private Window next(MeasuredCluster cluster, boolean checkpoints)
      throws IOException, InterruptedException {
    boolean taken = checkpoints || compared == Compared.OVERTAKING_BARRIERS;
    if (compared == Compared.OVERTAKING_BARRIERS) {
      cluster.set("alignmentTimeoutMillis", checkpoints ? USUAL_ALIGNMENT_TIMEOUT_MILLIS : -1);
    } else {
      cluster.checkpointing(checkpoints);
    }
    if (taken) {
      long before = cluster.completed();
      cluster.await("a checkpoint to complete", POLL_MILLIS, () -> cluster.completed() > before);
    } else {
      cluster.await("no checkpoint to be in progress", POLL_MILLIS, () -> isQuiet(cluster));
    }
    return window(cluster, checkpoints);
  }

  private static boolean isQuiet(MeasuredCluster cluster) throws InterruptedException {
    return cluster.admin().get("jobs").path("jobs").path(0).path("running").size() == 0;
  }

  private Window window(MeasuredCluster cluster, boolean checkpoints) throws InterruptedException {
    long completedBefore = cluster.completed();
    long recordsBefore = cluster.records();
    long begin = System.nanoTime();
    Thread.sleep(settings.seconds() * 1_000L);
    double records = cluster.records() - recordsBefore;
    double seconds = (System.nanoTime() - begin) / 1e9;
    double completed = cluster.completed() - completedBefore;
    double told =
        cluster
            .admin()
            .get("jobs")
            .path("jobs")
            .path(0)
            .path("pace")
            .path("costPercent")
            .asDouble();
    Window window = new Window(checkpoints, records / seconds, completed / seconds, told);
    System.err.printf(
        "  %s: %,.0f records/s, %.2f checkpoints/s%s%n",
        checkpoints ? "with " + compared : "without",
        window.recordsPerSecond(),
        window.completedPerSecond(),
        window.counts() ? "" : " (too few: does not count)");
    return window;
  }

  /** What checkpoints cost, as the job tells; NaN without a window that counts. */
  static double toldPercent(List<Window> windows) {
    return windows.stream()
        .filter(w -> w.checkpoints() && w.counts())
        .mapToDouble(Window::toldPercent)
        .average()
        .orElse(Double.NaN);
  }

  /** Of the pairs of windows: with what is compared over without. */
  static double medianRatio(List<Window> windows) {
    double[] ratios = new double[windows.size() / 2];
    for (int pair = 0; pair < ratios.length; pair++) {
      Window one = windows.get(2 * pair);
      Window other = windows.get(2 * pair + 1);
      ratios[pair] =
          one.checkpoints()
              ? one.recordsPerSecond() / other.recordsPerSecond()
              : other.recordsPerSecond() / one.recordsPerSecond();
    }
    Arrays.sort(ratios);
    return (ratios[(ratios.length - 1) / 2] + ratios[ratios.length / 2]) / 2;
  }

  /** Mean of the windows of one kind that count; NaN without one. */
  static double mean(List<Window> windows, boolean checkpoints) {
    return windows.stream()
        .filter(w -> w.checkpoints() == checkpoints && w.counts())
        .mapToDouble(Window::recordsPerSecond)
        .average()
        .orElse(Double.NaN);
  }
}
