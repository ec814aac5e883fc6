package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.workload.LedgerAudit;
import io.cairn.chaos.workload.RecordLedger;
import io.cairn.localcluster.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a job with two failover regions, which exchange no records. */
@Tag("full")
class FailoverRegionsEndToEndIT {
  @TempDir Path directory;

  @Test
  void theLossOfAnAgentRestartsOnlyThePartThatItHosts() throws Exception {
    try (GatedCluster cluster =
        GatedCluster.start("halves", "", Files.createDirectory(directory.resolve("gates")))) {
      LedgerRun run = cluster.submit("halves", 2);
      String lost = run.job().agentOf("ledger", 0);
      assertNotEquals(
          lost, run.job().agentOf("ledger-2", 0), "each part is on an agent of its own");
      run.awaitRecords(RecordLedger.KEYS);
      long attempt = run.job().attempt();
      cluster.processes().kill(lost);
      cluster.processes().restart(lost);
      Await.until(
          FlightDelaysRun.BOUND,
          () -> run.job().attempt() > attempt,
          () -> "the failover region to restart");
      run.job().awaitRunning();
      run.awaitRecords(RecordLedger.KEYS);

      run.drain().assertExact();
      LedgerAudit other = run.audit(2);
      other.assertExact();
      assertEquals(0, other.replayed(), "records of the part that went on");
    }
  }

  @Test
  void aFailureRestartsOnlyThePartThatItIsIn() throws Exception {
    try (GatedCluster cluster =
        GatedCluster.start("parts", "", Files.createDirectory(directory.resolve("gates")))) {
      LedgerRun run = cluster.submit("parts", 2);
      run.awaitRecords(RecordLedger.KEYS);
      long restored = run.job().takeCheckpoint();
      run.awaitRecords(RecordLedger.KEYS);
      long attempt = run.job().attempt();
      run.fail(1);
      Await.until(
          FlightDelaysRun.BOUND,
          () -> run.job().attempt() > attempt,
          () -> "the failover region to restart");
      run.job().awaitRunning();
      run.awaitRecords(RecordLedger.KEYS);
      assertTrue(run.job().takeCheckpoint() > restored, "all failover regions take part in it");

      LedgerAudit failed = run.drain();
      LedgerAudit other = run.audit(2);
      failed.assertExact();
      other.assertExact();
      assertTrue(failed.replayed() > 0, "something was at stake");
      assertEquals(0, other.replayed(), "records of the part that went on");
    }
  }
}
