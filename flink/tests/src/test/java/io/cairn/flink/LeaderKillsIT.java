package io.cairn.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.localcluster.JobHandle;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The death of a coordinator costs a Flink SQL job neither a restart nor a checkpoint. */
class LeaderKillsIT {
  @TempDir Path directory;

  @Test
  @Tag("slow")
  void threeKillsRestartNoTaskAndAbortNoCheckpoint() throws Exception {
    assertUndisturbedBy(3);
  }

  @Test
  @Tag("full")
  void manyKillsRestartNoTaskAndAbortNoCheckpoint() throws Exception {
    assertUndisturbedBy(Integer.getInteger("cairn.test.kills", 20));
  }

  private void assertUndisturbedBy(int kills) throws Exception {
    NexmarkRun run = new NexmarkRun(List.of(4, 7), 20_000, directory);
    try (FlinkCluster cluster = NexmarkRun.cluster("leader-kills").coordinators(3).start()) {
      JobHandle job = run.submitTo(cluster);
      job.awaitNextCheckpoint();
      assertEquals(Set.of("a1", "a2"), job.agentsOf(""));
      for (int kill = 0; kill < kills; kill++) {
        run.releaseOneOf(kills + 1);
        cluster.killLeader();
        job.awaitNextCheckpoint();
      }
      run.releaseAll();
      job.awaitFinished();

      System.out.printf("%d kills, checkpoints: %s%n", kills, job.info().counts());
      assertEquals(1, job.attempt());
      assertEquals(0, job.info().counts().aborted());
    }
    run.assertSameAsOnFlink();
  }
}
