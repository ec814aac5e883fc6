package io.cairn.benchmarks.runtime;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Measures how a feature affects the throughput of the job {@link KeyedCount}. The feature is
 * either checkpointing as a whole, or unaligned checkpoints.
 *
 * <p>A <em>window</em> here is a period in which throughput is measured. Windows with and without
 * the feature alternate within one run of the job. Thus any other load on the machine affects both
 * kinds of window equally.
 */
final class Throughput {
  private static final long INTERVAL_MILLIS = 1_000;

  /**
   * The checkpoint interval during the warm-up. It is short so that the JIT compiler soon compiles
   * the checkpoint code of the coordinators and agents. At one checkpoint per second, that code
   * would stay interpreted for an hour, and would distort the measurement.
   */
  private static final long WARMUP_INTERVAL_MILLIS = 100;

  /**
   * A window with checkpoints is valid only if at least this many checkpoints completed per second.
   * With fewer, checkpoints would look cheaper than they are.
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

  /** The feature that is switched off in every other window. */
  enum Compared {
    CHECKPOINTS,
    /**
     * All windows have checkpoints, but only every other window allows them to become unaligned.
     */
    UNALIGNED_CHECKPOINTS
  }

  /**
   * The measurements of one window.
   *
   * @param checkpoints whether the compared feature was switched on
   * @param completedPerSecond how many checkpoints completed per second
   * @param reportedCostPercent the cost of checkpoints in percent, as estimated by Cairn and shown
   *     in the job's status
   */
  record Window(
      boolean checkpoints,
      double recordsPerSecond,
      double completedPerSecond,
      double reportedCostPercent) {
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
      // Wait until nearly every key has a count, as in a long-running job.
      cluster.await(
          "each key to be seen",
          () -> cluster.records() > WARMUP_RECORDS_PER_KEY * settings.keys());
      Thread.sleep(settings.warmupSeconds() * 1_000L);
      System.err.printf("  %d checkpoints during the warm-up%n", cluster.completed());
      cluster.job().set("intervalMillis", INTERVAL_MILLIS);
      for (int round = 0; round < settings.rounds(); round++) {
        // Alternate the order within a pair. The job keeps getting faster, which would otherwise
        // always favour the same kind of window.
        boolean withFirst = round % 2 == 1;
        windows.add(next(cluster, withFirst));
        windows.add(next(cluster, !withFirst));
      }
    }
    return windows;
  }

  private Window next(MeasuredCluster cluster, boolean checkpoints)
      throws IOException, InterruptedException {
    boolean taken = checkpoints || compared == Compared.UNALIGNED_CHECKPOINTS;
    if (compared == Compared.UNALIGNED_CHECKPOINTS) {
      cluster
          .job()
          .set("alignmentTimeoutMillis", checkpoints ? USUAL_ALIGNMENT_TIMEOUT_MILLIS : -1);
    } else {
      cluster
          .job()
          .command(checkpoints ? JobClient::resumeCheckpoints : JobClient::pauseCheckpoints);
    }
    if (taken) {
      long before = cluster.completed();
      cluster.await("a checkpoint to complete", POLL_MILLIS, () -> cluster.completed() > before);
    } else {
      cluster.await(
          "no checkpoint to be in progress", POLL_MILLIS, () -> hasNoCheckpointInProgress(cluster));
    }
    return window(cluster, checkpoints);
  }

  private static boolean hasNoCheckpointInProgress(MeasuredCluster cluster)
      throws InterruptedException {
    return cluster.job().info().running().isEmpty();
  }

  private Window window(MeasuredCluster cluster, boolean checkpoints) throws InterruptedException {
    long completedBefore = cluster.completed();
    long recordsBefore = cluster.records();
    long begin = System.nanoTime();
    Thread.sleep(settings.seconds() * 1_000L);
    double records = cluster.records() - recordsBefore;
    double seconds = (System.nanoTime() - begin) / 1e9;
    double completed = cluster.completed() - completedBefore;
    JobInfo.Pace pace = cluster.job().info().pace();
    double reported = pace == null || pace.costPercent() == null ? 0 : pace.costPercent();
    Window window = new Window(checkpoints, records / seconds, completed / seconds, reported);
    System.err.printf(
        "  %s: %,.0f records/s, %.2f checkpoints/s%s%n",
        checkpoints ? "with " + compared : "without",
        window.recordsPerSecond(),
        window.completedPerSecond(),
        window.counts() ? "" : " (too few checkpoints, so this period is ignored)");
    return window;
  }

  /**
   * Returns the mean of Cairn's own estimates of the cost of checkpoints, in percent. Returns NaN
   * if no window is valid.
   */
  static double reportedCostPercent(List<Window> windows) {
    return windows.stream()
        .filter(w -> w.checkpoints() && w.counts())
        .mapToDouble(Window::reportedCostPercent)
        .average()
        .orElse(Double.NaN);
  }

  /**
   * Returns the median of the throughput ratios of all pairs of windows. A pair's ratio is the
   * throughput with the feature divided by the throughput without it.
   */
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

  /**
   * Returns the mean throughput of the valid windows with the compared feature, or of those without
   * it. Returns NaN if there is no such window.
   */
  static double mean(List<Window> windows, boolean checkpoints) {
    return windows.stream()
        .filter(w -> w.checkpoints() == checkpoints && w.counts())
        .mapToDouble(Window::recordsPerSecond)
        .average()
        .orElse(Double.NaN);
  }
}
