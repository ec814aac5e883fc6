package io.cairn.benchmarks.ageing;

/**
 * The size of a run.
 *
 * @param events the least number of events
 * @param roundsPerTenth how many rounds, and thus samples, each tenth of the run has
 * @param firstJobs how many jobs the first round submits in addition
 * @param intervals how often the jobs take checkpoints
 * @param fullEvery how often a round outside of the second and the last tenth is a full one
 * @param level the factor by which a value may grow from the second tenth to the last one
 */
record AgeingPlan(
    Events events,
    int roundsPerTenth,
    int firstJobs,
    Intervals intervals,
    int fullEvery,
    double level) {
  /**
   * The full run. A cluster remembers 1,000 jobs, so the first round fills that list. Whatever
   * grows afterwards has no such limit.
   */
  static final AgeingPlan LONG =
      new AgeingPlan(
          new Events(100_000, 1_200, 500, 100), 2, 1_000, new Intervals(200, 250), 10, 1.2);

  /** The run for CI. Its tenths are a few seconds long, so their values vary more. */
  static final AgeingPlan SHORT =
      new AgeingPlan(new Events(3_000, 60, 20, 10), 1, 0, new Intervals(50, 1_000), 10, 1.5);

  /**
   * The checkpoint intervals.
   *
   * @param steadyMillis that of the job with state that is never restarted
   * @param endlessMillis that of each job that only takes checkpoints
   */
  record Intervals(long steadyMillis, long endlessMillis) {}

  int rounds() {
    return 10 * roundsPerTenth;
  }

  /** Returns the tenth of the run that a round is in. Both are counted from 1. */
  int tenthOf(int round) {
    return (round - 1) / roundsPerTenth + 1;
  }

  /**
   * Returns whether a round has all events and samples. Other rounds leave out those that start a
   * JVM or a Flink job, because these take most of the time.
   */
  boolean isFull(int round) {
    return round % fullEvery == 0 || tenthOf(round) == 2 || tenthOf(round) == 10;
  }
}
