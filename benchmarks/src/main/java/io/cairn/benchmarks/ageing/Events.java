package io.cairn.benchmarks.ageing;

/**
 * How many events of each kind a run has had, or is to have.
 *
 * @param checkpoints the completed checkpoints of the jobs that run from beginning to end
 * @param jobs the submitted jobs
 * @param restarts the restarts of one job, apart from its rescales and upgrades
 * @param leaderChanges the changes of the leader, by a transfer or a kill
 */
record Events(long checkpoints, long jobs, long restarts, long leaderChanges) {
  /** Returns how many of these events are due by the end of a round, which is counted from 1. */
  Events dueAfter(int round, int rounds) {
    return new Events(
        checkpoints * round / rounds,
        jobs * round / rounds,
        restarts * round / rounds,
        leaderChanges * round / rounds);
  }
}
