package io.cairn.benchmarks.runtime;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Tests whether a job with growing state meets its recovery goal. The recovery goal is a setting
 * that limits how many seconds of input a job has to process again after a failure. The benchmark
 * kills the agent repeatedly, and measures that amount after each kill.
 */
final class RecoveryGoal {
  static final long GOAL_MILLIS = 30_000;

  private static final int SLOTS = 8;
  private static final String JOB = "growing";
  private static final long TIMEOUT_MILLIS = 600_000;
  private static final long BOUND_SECONDS = 300;

  /**
   * The records per second of each source instance. With the default number of kills, the state
   * grows to a gigabyte.
   */
  private static final long RATE = 1_100;

  private static final int POLL_MILLIS = 50;

  private final RuntimeSettings settings;

  /**
   * The result of the measurement.
   *
   * @param replayMillis how many milliseconds of input each source instance replayed after each
   *     kill
   * @param stateBytes the size of the last checkpoint
   * @param paces for each kill, the job's explanation of the checkpoint interval that it was using
   *     just before the kill
   */
  record Result(List<Long> replayMillis, long stateBytes, List<String> paces) {}

  RecoveryGoal(RuntimeSettings settings) {
    this.settings = settings;
  }

  Result measure() throws IOException, InterruptedException {
    long seed = System.nanoTime();
    System.err.println("  seed " + seed);
    Random random = new Random(seed);
    try (MeasuredCluster cluster =
        MeasuredCluster.start(ClusterPlan.Store.FILE, 1, SLOTS, settings)) {
      Path directory = cluster.processes().directory().resolve("growing");
      submit(cluster, directory);
      List<String> paces = new ArrayList<>();
      String agent = cluster.processes().agents().get(0);
      for (int kill = 1; kill <= settings.kills(); kill++) {
        cluster.job().within(Duration.ofSeconds(BOUND_SECONDS)).awaitRunning();
        Thread.sleep(random.nextLong(GOAL_MILLIS));
        JobInfo.Pace pace = cluster.job().info().pace();
        paces.add(pace == null ? "" : pace.reason());
        cluster.processes().kill(agent);
        cluster.processes().restart(agent);
        int wanted = kill;
        cluster.await(
            "the sources to read again",
            POLL_MILLIS,
            () -> restored(directory) >= wanted,
            BOUND_SECONDS);
        System.err.printf(
            "  kill %d: %s ms; %s%n", kill, last(directory), paces.get(paces.size() - 1));
      }
      cluster.job().within(Duration.ofSeconds(BOUND_SECONDS)).awaitRunning();
      long before = cluster.job().info().lastCompleted();
      cluster.await(
          "a last checkpoint",
          POLL_MILLIS,
          () -> cluster.job().info().lastCompleted() > before,
          BOUND_SECONDS);
      CheckpointInfo newest = cluster.job().checkpoints().get(0);
      List<Long> all = new ArrayList<>();
      for (int instance = 0; instance < GrowingState.PARALLELISM; instance++) {
        all.addAll(ReplayFile.replays(directory, instance));
      }
      return new Result(all, newest.stateBytes(), paces);
    }
  }

  private void submit(MeasuredCluster cluster, Path directory)
      throws IOException, InterruptedException {
    long half = RATE * GOAL_MILLIS / 1_000 * settings.kills() / 4; // Kills are about 17 s apart.
    cluster.submit(
        new JobSubmission(
            JobJar.of(GrowingState.class, cluster.processes().directory()),
            GrowingState.class.getName(),
            JOB,
            Map.of(
                GrowingState.DIRECTORY, directory.toString(),
                GrowingState.RATE, Long.toString(RATE),
                GrowingState.DOUBLES_AT, Long.toString(half)),
            new JobSubmission.Policy(0, TIMEOUT_MILLIS, 3, 50)));
    cluster.job().set("recoveryGoalMillis", GOAL_MILLIS);
  }

  /** Returns the smallest number of restarts that any source instance has recorded. */
  private static int restored(Path directory) {
    try {
      int least = Integer.MAX_VALUE;
      for (int instance = 0; instance < GrowingState.PARALLELISM; instance++) {
        least = Math.min(least, ReplayFile.replays(directory, instance).size());
      }
      return least;
    } catch (IOException e) {
      return 0;
    }
  }

  private static List<Long> last(Path directory) throws IOException {
    List<Long> last = new ArrayList<>();
    for (int instance = 0; instance < GrowingState.PARALLELISM; instance++) {
      List<Long> replays = ReplayFile.replays(directory, instance);
      last.add(replays.get(replays.size() - 1));
    }
    return last;
  }
}
