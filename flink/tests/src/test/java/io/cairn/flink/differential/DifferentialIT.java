package io.cairn.flink.differential;

import io.cairn.admin.Restore;
import io.cairn.flink.FlinkCluster;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a cluster of real processes with Flink for a few seeds. */
@Tag("full")
final class DifferentialIT {
  private static final int SEEDS = 4;

  @TempDir private Path directory;

  @Test
  void aClusterCommitsFlinksOutputAndKeepsFlinksOrderOfCalls() throws Exception {
    MiniCluster flink = OnMiniCluster.startCluster();
    try (FlinkCluster cluster =
        FlinkCluster.named("differential").coordinators(3).agents(2, 48).start()) {
      for (long seed = 1; seed <= SEEDS; seed++) {
        RandomProgram program = RandomProgram.of(seed);
        Path own = directory.resolve("seed-" + seed);
        Engine.Outcome expected = OnMiniCluster.outcome(flink, program, own);
        new OnCluster(cluster, program, own.resolve("cairn")).requireSameAs(expected);
      }
    } finally {
      flink.close();
    }
  }

  private static final class OnCluster extends Engine {
    private final FlinkCluster cluster;
    private JobHandle job;
    private int savepoints;

    OnCluster(FlinkCluster cluster, RandomProgram program, Path directory) throws IOException {
      super(program, directory);
      this.cluster = cluster;
    }

    @Override
    void start(int parallelism) throws Exception {
      String name = "seed-" + program.seed();
      job =
          cluster.submit(
              cluster.submission(
                  name, program.program(evidence, parallelism), Map.of(), Restore.CONTINUE));
    }

    @Override
    void stopWithSavepoint() {
      job.awaitRunning();
      job.stopWithSavepoint("stop-" + ++savepoints);
    }

    @Override
    void savepoint() {
      String name = "save-" + ++savepoints;
      job.awaitRunning();
      job.awaitDecided(job.command(client -> client.createSavepoint(name)).checkpointId());
    }

    @Override
    void rescale(int parallelism) {
      job.awaitRunning();
      job.rescale(parallelism);
      job.await("its rescale has ended", info -> info.rescale() == null);
    }

    @Override
    void kill() throws Exception {
      cluster.killLeader();
    }

    @Override
    void awaitEnd() {
      job.awaitFinished();
    }

    @Override
    public void close() {}
  }
}
