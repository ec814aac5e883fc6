package io.cairn.benchmarks.ageing;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Measures the mean size of the steady job's state during a whole round.
 *
 * <p>A task with a changelog flushes every ten seconds, and merges its files after some flushes. In
 * that cycle the size of this small state rises and falls back. A reading at the end of a round
 * would only tell where in the cycle the job happens to be.
 *
 * <p>One thread calls {@link #watch}, and another one ends it.
 */
final class SteadySizes {
  private final JobHandle steady;
  private final Probes probes;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final DoubleSummaryStatistics stateBytes = new DoubleSummaryStatistics();
  private final DoubleSummaryStatistics storedKib = new DoubleSummaryStatistics();

  SteadySizes(JobHandle steady, Probes probes) {
    this.steady = steady;
    this.probes = probes;
  }

  /** Takes readings at this interval until {@link #end} is called. */
  void watch(long intervalMillis) throws IOException, InterruptedException {
    steady.awaitCompletedCount(1);
    do {
      stateBytes.accept(
          Await.value(
              AgeingCluster.BOUND,
              () -> VisitsJobs.median(steady, CheckpointInfo::stateBytes),
              bytes -> bytes > 0,
              "a checkpoint with state"));
      storedKib.accept(probes.storedKib(steady));
    } while (!ended.await(intervalMillis, TimeUnit.MILLISECONDS));
  }

  void end() {
    ended.countDown();
  }

  /** Adds the means to a sample, after {@link #watch} has returned. */
  void addTo(Sample sample) {
    sample.put(Quantity.STATE, "steady", stateBytes.getAverage());
    sample.put(Quantity.STORE_BYTES, "steady", storedKib.getAverage());
  }
}
