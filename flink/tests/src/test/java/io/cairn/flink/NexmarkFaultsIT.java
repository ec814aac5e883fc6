package io.cairn.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.localcluster.JobHandle;
import io.cairn.nexmark.NexmarkSql;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All Nexmark queries commit Flink's output although processes are killed and the job is rescaled.
 */
@Tag("full")
class NexmarkFaultsIT {
  private static final int PORTIONS = 8;

  @TempDir Path directory;

  @Test
  void everyQueryIsExactThroughKillsAndRescales() throws Exception {
    NexmarkRun run = new NexmarkRun(NexmarkSql.QUERIES, 16_000, directory);
    try (FlinkCluster cluster =
        NexmarkRun.cluster("nexmark").coordinators(3).agents(2, 128).agentJvm("-Xmx1g").start()) {
      // The test triggers the checkpoints, so each kill loses work that a checkpoint does not have.
      JobHandle job = run.submitTo(cluster, "-D" + NexmarkRun.INTERVAL + "=1 h");
      run.readOneOf(PORTIONS, job);
      long interrupted = job.triggerCheckpoint();
      cluster.killLeader();
      job.awaitCompleted(interrupted);
      assertEquals(1, job.attempt());

      run.readOneOf(PORTIONS, job);
      cluster.killAgent(job, "a1");
      run.readOneOf(PORTIONS, job);
      job.rescale(3);
      run.readOneOf(PORTIONS, job);
      job.awaitCompleted(job.triggerCheckpoint());
      run.readOneOf(PORTIONS, job);
      job.triggerCheckpoint();
      cluster.killAgent(job, "a2");
      cluster.killLeader();
      run.readOneOf(PORTIONS, job);
      job.rescale(1);

      // Flink drops the windows in processing time that are still open when the input ends.
      run.releaseAllButTheEnd();
      job.await(
          "the windows in processing time have fired",
          () -> {
            job.awaitCompleted(job.triggerCheckpoint());
            return run.hasCountedAllBids();
          });
      run.releaseAll();
      job.awaitFinished();
    }
    run.assertSameAsOnFlink();
  }
}
