package io.cairn.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.localcluster.JobHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Flink SQL job goes through a standby's takeover, the drain of an agent, a stop with a savepoint
 * and a restore. Its output is still that of Flink.
 */
@Tag("full")
class OperationsIT {
  private static final int PORTIONS = 5;

  @TempDir Path directory;
  private NexmarkRun run;
  private FlinkCluster cluster;
  private JobHandle job;

  @Test
  void theOutputIsExactAfterATakeoverADrainAndASavepoint() throws Exception {
    run = new NexmarkRun(List.of(0, 11, 20), 20_000, directory);
    try (FlinkCluster started = NexmarkRun.cluster("operations").agents(3, 16).start()) {
      cluster = started;
      job = run.submitTo(cluster, "--standby-copies=1");
      read();
      loseAnAgentWithItsDisk();
      read();
      drainAnAgent();
      read();
      job.stopWithSavepoint("");
      String savepoint = job.name() + "/" + job.client().savepoints().get(0).name();
      job = run.submitTo(cluster, "-s", savepoint, "-Dtable.exec.resource.default-parallelism=3");
      assertEquals(1, job.info().origin().jobId());
      assertEquals(3, job.info().operators().get(1).parallelism());
      run.releaseAll();
      job.awaitFinished();
    }
    run.assertSameAsOnFlink();
  }

  private void read() throws Exception {
    job.awaitRunning();
    run.readOneOf(PORTIONS, job);
    job.awaitNextCheckpoint();
  }

  private void loseAnAgentWithItsDisk() throws Exception {
    // A standby copies only the tasks that have more than 64 KiB of state.
    job.await("the join has thousands of bids", () -> run.committed(0).size() > 3_000);
    cluster.cairn("checkpoint", "pause", job.name());
    job.awaitCompleted(job.triggerCheckpoint());
    job.await("the standbys are in step", now -> now.standby() != null && now.standby().inStep());
    String owner = job.agentsOf("join").first();
    long before = job.attempt();
    cluster.processes().kill(owner);
    job.awaitAttemptAfter(before);
    assertRestoredFromLocalDisks();
    Directories.delete(cluster.processes().dataDir(owner));
    cluster.restart(owner);
    cluster.cairn("checkpoint", "resume", job.name());
  }

  private void assertRestoredFromLocalDisks() throws Exception {
    StringBuilder logs = new StringBuilder();
    for (String agent : cluster.processes().agents()) {
      logs.append(Files.readString(cluster.processes().log(agent)));
    }
    List<MatchResult> restores =
        Pattern.compile("restored join-\\S+ of job-1 .*: (\\d+) bytes here, (\\d+) from")
            .matcher(logs)
            .results()
            .toList();
    assertEquals(2, restores.size(), "the join has two subtasks");
    for (MatchResult restore : restores) {
      // A standby does not copy the few small files of a snapshot.
      long downloaded = Long.parseLong(restore.group(2));
      assertTrue(Long.parseLong(restore.group(1)) > 4 * downloaded, restore.group());
    }
  }

  private void drainAnAgent() throws Exception {
    String agent = job.agentsOf("flink-control").first();
    long before = job.attempt();
    cluster.cairn("agent", "drain", agent, "--yes");
    job.awaitAttemptAfter(before);
    assertFalse(job.agentsOf("").contains(agent));
  }
}
