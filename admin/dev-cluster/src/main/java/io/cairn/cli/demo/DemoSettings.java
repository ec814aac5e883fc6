package io.cairn.cli.demo;

import io.cairn.localcluster.StoreChoice;
import java.nio.file.Path;

/**
 * The settings of a demo run.
 *
 * @param seconds the shortest duration of the whole run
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

  /** About as long as the kills and the recoveries take on an idle machine. */
  private static final int STORY_SECONDS = 30;

  /**
   * Returns the rate, in flights per second, at which the job reads until the demo lets its input
   * end. The sources slow down for the last fifth of the input, so the rate spreads the other four
   * fifths over the rest of the run. No step of the demo depends on this estimate.
   *
   * @param spentSeconds how long the cluster took to start, which shows how slow the machine is
   */
  long ratePerSecond(long spentSeconds) {
    long left = Math.max(Math.max(STORY_SECONDS, 2 * spentSeconds), seconds - spentSeconds);
    return Math.max(1, flights * repeat * 4 / 5 / left);
  }
}
