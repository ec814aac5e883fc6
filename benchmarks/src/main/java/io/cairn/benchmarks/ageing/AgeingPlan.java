package io.cairn.benchmarks.ageing;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The size of a run.
 *
 * @param events the least number of events
 * @param tenths the tenth of the run for which each round, and thus each sample, stands
 * @param firstJobs how many jobs the first round submits in addition
 * @param intervals how often the jobs take checkpoints
 * @param startsMuch whether the run has the events that take many seconds each: Flink jobs, and
 *     processes that start
 * @param level the factor by which a value may grow from the second tenth to the last one
 */
record AgeingPlan(
    Events events,
    List<Integer> tenths,
    int firstJobs,
    Intervals intervals,
    boolean startsMuch,
    double level) {
  /**
   * The full run. A cluster remembers 1,000 jobs, so the first round fills that list. Whatever
   * grows afterwards has no such limit.
   */
  static final AgeingPlan LONG =
      new AgeingPlan(
          new Events(100_000, 1_200, 500, 100),
          IntStream.range(0, 20).mapToObj(round -> round / 2 + 1).toList(),
          1_000,
          new Intervals(200, 24, 250),
          true,
          1.2);

  /** The run for CI. Its tenths are a few seconds long, so their values vary more. */
  static final AgeingPlan SHORT =
      new AgeingPlan(
          new Events(1_500, 24, 8, 4),
          List.of(1, 2, 6, 10),
          0,
          new Intervals(20, 2, 250),
          false,
          1.5);

  /**
   * The checkpoint intervals.
   *
   * @param steadyMillis that of the job with state that is never restarted
   * @param endlessJobs how many jobs only take checkpoints. The events of many jobs share entries
   *     of the Raft log, so this is cheaper than one job with a shorter interval.
   * @param endlessMillis the interval of each of those
   */
  record Intervals(long steadyMillis, int endlessJobs, long endlessMillis) {}

  int rounds() {
    return tenths.size();
  }

  /** Returns the tenth of the run that a round is in. Both are counted from 1. */
  int tenthOf(int round) {
    return tenths.get(round - 1);
  }

  /**
   * Returns whether a round has all events and samples. Other rounds leave out those that start a
   * JVM or a Flink job, because these take most of the time.
   */
  boolean isFull(int round) {
    return round == 10 || tenthOf(round) == 2 || tenthOf(round) == 10;
  }

  /** Returns the heap of each process. Making it resident is much of the time of a start. */
  int heapMebibytes() {
    return startsMuch ? 256 : 128;
  }

  /**
   * Returns whether the run can judge a value. The Raft snapshot, which is most of a coordinator's
   * disk, levels off only when the cluster's list of jobs is full. A run that does not fill it is
   * also shorter than one cycle of the {@link SteadySizes}.
   */
  boolean judges(Sample.Series series) {
    boolean followsSnapshot =
        series.quantity() == Quantity.RAFT_SNAPSHOT
            || (series.quantity() == Quantity.DISK_BYTES
                && AgeingCluster.OLD_COORDINATORS.contains(series.owner()));
    boolean cycles =
        series.owner().equals("steady")
            && (series.quantity() == Quantity.STATE || series.quantity() == Quantity.STORE_BYTES);
    return firstJobs > 0 || !(followsSnapshot || cycles);
  }
}
