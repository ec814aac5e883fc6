package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.snapshot.Directories;
import io.cairn.chaos.workload.LedgerAudit;
import io.cairn.chaos.workload.RecordLedger;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Real processes: a job with frequent checkpoints is restored from snapshots with a changelog. */
@Tag("slow")
class ChangelogIT {
  private static final Logger log = LoggerFactory.getLogger(ChangelogIT.class);
  private static final Duration BOUND = FlightDelaysRun.BOUND;
  private static final String REPLAYED = "files of changes in";

  /** A slow machine can make a barrier flush, so a kill may meet a snapshot without a changelog. */
  private static final int MAX_KILLS = 5;

  @TempDir Path files;

  @Test
  void anAgentThatDiesWithItsDiskIsReplacedAndTheOutputIsExact() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("changelog", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1"), 8, List.of());
    try (LocalCluster cluster = LocalCluster.create(plan, new Loopback(), log::info)) {
      cluster.start();
      JobHandle job = submit(cluster);
      for (int kills = 0; !Files.readString(cluster.log("a1")).contains(REPLAYED); kills++) {
        assertTrue(kills < MAX_KILLS, "no restore has replayed a changelog");
        job.awaitCompleted(job.lastCompleted() + 20);
        long attempt = job.attempt();
        cluster.kill("a1");
        Directories.delete(cluster.dataDir("a1").resolve("snapshots"));
        cluster.restart("a1");
        job.awaitCompleted(job.awaitAttemptAfter(attempt).lastCompleted() + 10);
      }
      job.drain();
      LedgerAudit.read(files.resolve("output/committed"), files.resolve("witness")).assertExact();
    }
  }

  private JobHandle submit(LocalCluster cluster) throws Exception {
    Map<String, String> arguments =
        Map.of(
            RecordLedger.OUTPUT, files.resolve("output").toUri().toString(),
            RecordLedger.WITNESS, files.resolve("witness").toString(),
            RecordLedger.RATE, "200");
    return JobHandle.submit(
        cluster,
        new JobSubmission(
            JobJar.of(RecordLedger.class, files),
            RecordLedger.class.getName(),
            "ledger",
            arguments,
            new JobSubmission.Policy(50, BOUND.toMillis(), 3, 200)));
  }
}
