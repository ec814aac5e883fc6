package io.cairn.cli.demo;

import io.cairn.localcluster.StoreChoice;
import java.nio.file.Path;

/**
 * The settings of a demo run.
 *
 * @param seconds the approximate duration of the whole run
 * @param kill the processes to kill
 * @param store the blob store for the snapshots
 * @param input the CSV file, which has already been validated
 * @param flights the number of valid lines in the file
 * @param repeat the number of times that the file is read
 * @param skipBroken whether lines that cannot be parsed are skipped
 * @param seed the random seed that chooses the agent and the moments of the kills
 * @param keep whether the cluster's directory is kept at the end
 */
record DemoSettings(
    int seconds,
    Kill kill,
    StoreChoice store,
    Path input,
    long flights,
    int repeat,
    boolean skipBroken,
    long seed,
    boolean keep) {

  /** Selects the processes to kill. */
  enum Kill {
    /** Kills the leader of the coordinators. */
    LEADER,
    /** Kills an agent. */
    AGENT,
    /** Kills first the leader, and later an agent. */
    BOTH,
    /** Kills no process. */
    NONE;

    boolean leader() {
      return this == LEADER || this == BOTH;
    }

    boolean agent() {
      return this == AGENT || this == BOTH;
    }
  }

  /**
   * The time that is reserved for the replay after a kill, the final checkpoint and the check of
   * the output.
   */
  private static final int ENDING_SECONDS = 12;

  /**
   * The input must last at least this long, because the demo needs a few checkpoints before,
   * between and after the kills.
   */
  private static final int LEAST_INPUT_SECONDS = 34;

  /**
   * Returns the rate, in flights per second, at which the job must read so that the input lasts for
   * the rest of the run.
   *
   * <p>If the cluster was slow to start, this method stretches the input over a longer time. On
   * such a machine, killed processes are also slow to restart, and they must be running again
   * before the input ends.
   *
   * @param spentSeconds how long the cluster took to start
   */
  long ratePerSecond(long spentSeconds) {
    long least = Math.max(LEAST_INPUT_SECONDS, spentSeconds);
    long left = Math.max(least, seconds - ENDING_SECONDS - spentSeconds);
    return Math.max(1, flights * repeat / left);
  }
}
