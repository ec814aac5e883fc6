package io.cairn.benchmarks.runtime;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures an agent that holds gigabytes of state. The benchmark reports how much memory the agent
 * uses. It also compares the bytes that the agent uploads with the bytes that the job has changed.
 * The job is {@link RandomPages}.
 */
final class LargeState {
  private static final String JOB = "random-pages";
  private static final long INTERVAL_MILLIS = 10_000;
  private static final long TIMEOUT_MILLIS = 300_000;
  private static final long FILL_BOUND_SECONDS = 900;
  private static final int RATE = 5_000;
  static final int SLOTS = 8;
  private static final int LOOK_MILLIS = 1_000;
  private static final long STATE_MEMORY = 256L << 20;

  private final RuntimeSettings settings;
  private final long stateBytes;
  private final int minutes;

  /**
   * The result of the measurement.
   *
   * @param mostResident the agent's peak resident memory in bytes
   * @param allowed the agent's configured heap plus the memory that is configured for RocksDB, in
   *     bytes
   * @param uploadedOverWritten for each checkpoint, the ratio of uploaded bytes to the bytes that
   *     the job wrote
   * @param mostHeldOverState the highest ratio of a checkpoint's size to the size of the live state
   */
  record Result(
      long mostResident,
      long allowed,
      List<Double> uploadedOverWritten,
      double mostHeldOverState) {}

  LargeState(RuntimeSettings settings, int gigabytes, int minutes) {
    this.settings = settings;
    this.stateBytes = gigabytes * 1_000_000_000L;
    this.minutes = minutes;
  }

  Result measure() throws IOException, InterruptedException {
    try (MeasuredCluster cluster =
        MeasuredCluster.start(ClusterPlan.Store.FILE, 1, SLOTS, settings)) {
      fill(cluster, stateBytes, Map.of());
      // Skip the next two checkpoints, which still upload data from the initial filling of the
      // state.
      return watch(cluster, newest(cluster).id() + 2);
    }
  }

  /** Submits the job and waits until its state has nearly reached this size. */
  static void fill(MeasuredCluster cluster, long stateBytes, Map<String, String> more)
      throws IOException, InterruptedException {
    Map<String, String> arguments = new HashMap<>(more);
    arguments.put(RandomPages.PAGES, Long.toString(stateBytes / RandomPages.PAGE_BYTES));
    arguments.put(RandomPages.RATE, Integer.toString(RATE));
    cluster.submit(
        new JobSubmission(
            JobJar.of(RandomPages.class, cluster.processes().directory()),
            RandomPages.class.getName(),
            JOB,
            arguments,
            new JobSubmission.Policy(INTERVAL_MILLIS, TIMEOUT_MILLIS, 1, 50)));
    cluster.await(
        "the state to be filled",
        LOOK_MILLIS,
        () -> newest(cluster).stateBytes() > stateBytes * 9 / 10,
        FILL_BOUND_SECONDS);
  }

  private Result watch(MeasuredCluster cluster, long from)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
    long resident = 0;
    long last = from;
    double held = 0;
    long before = 0;
    List<Double> ratios = new ArrayList<>();
    while (System.nanoTime() < end) {
      Thread.sleep(LOOK_MILLIS);
      resident = Math.max(resident, cluster.memoryOfAgent("VmRSS"));
      CheckpointInfo newest = newest(cluster);
      if (newest.id() <= last) {
        continue;
      }
      last = newest.id();
      long at = newest.requestedAt();
      if (before > 0) {
        double written = (at - before) / 1_000.0 * RATE * RandomPages.PAGE_BYTES;
        ratios.add(newest.uploadedBytes() / written);
        held = Math.max(held, (double) newest.stateBytes() / stateBytes);
      }
      before = at;
    }
    long allowed = ((long) settings.heapMegabytes() << 20) + STATE_MEMORY;
    return new Result(resident, allowed, ratios, held);
  }

  /** Returns the newest completed checkpoint. All its numbers are 0 if there is none. */
  private static CheckpointInfo newest(MeasuredCluster cluster) throws InterruptedException {
    for (CheckpointInfo each : cluster.job().client().checkpoints(5).checkpoints()) {
      if (each.state().equals("COMPLETED")) {
        return each;
      }
    }
    return Answers.read("{}", CheckpointInfo.class);
  }
}
