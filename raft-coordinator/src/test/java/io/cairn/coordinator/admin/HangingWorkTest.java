package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.node.TestCluster;
import io.cairn.process.threads.Repeated;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the HTTP server answers while the audit log or an essential thread hangs. */
@Timeout(120)
@Tag("slow")
class HangingWorkTest {
  @TempDir Path directory;
  private final CompletableFuture<Void> hang = new CompletableFuture<>();

  @Test
  void aFullAuditQueueRefusesCommandsButNeitherQueriesNorATransferAndLosesNoLine()
      throws Exception {
    try (AdminFixture admin = new AdminFixture()) {
      admin.run(1);
      admin.audit.clear();
      admin.auditDisk = hang;
      assertEquals(200, admin.post("jobs/flights/checkpoints", "{\"requestId\":\"k\"}").status());
      String large = "{\"requestId\":\"" + "x".repeat(4_000) + "\"}";
      int admitted = 1;
      while (admin.post("jobs/9/checkpoints", large).status() != 429) {
        assertTrue(++admitted < 1_000, "the queue has no limit");
      }
      long index = admin.replica.appliedIndex();
      String pause = "{\"requestId\":\"p\",\"who\":\"ada\"}";
      String refusal = admin.post("jobs/flights/checkpointing/pause", pause).text();
      assertTrue(refusal.contains("the leader cannot write its audit log"), refusal);
      assertEquals(index, admin.replica.appliedIndex());
      assertEquals(429, admin.post("jobs/flights/state", "{}").status());
      assertEquals(200, admin.get("replica").status());
      assertEquals(200, admin.post("leader/transfer", "{\"to\":\"c1\"}").status());
      assertTrue(admin.metrics.page().contains("cairn_audit_refused_total 3.0"));

      hang.complete(null);
      int lines = admitted + 1;
      Await.until("all lines are written", () -> admin.audit.size() == lines);
      assertEquals(200, admin.post("jobs/flights/checkpointing/pause", pause).status());
    }
  }

  @Test
  void liveFailsWhileTheApplyThreadIsStuck() throws Exception {
    try (AdminFixture admin = new AdminFixture();
        TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.startAll();
      var replica = cluster.replica(cluster.awaitLeader());
      replica.watchWith(admin.essential);
      Repeated.Running watch = admin.essential.start(admin.metrics);
      try {
        replica.subscribe(applied -> hang.join());
        var unused = replica.propose(replica.leadership().readyTerm().orElseThrow(), List.of());
        Await.until("it is noticed", () -> admin.essential.longest().isPresent());
        AdminFixture.Answer live = admin.send("GET", "/live", "");
        assertEquals(503, live.status());
        assertTrue(live.text().contains("JRaft-FSMCaller"), live.text());
        hang.complete(null);
        Await.until("it has ended", () -> admin.essential.longest().isEmpty());
        assertEquals(200, admin.send("GET", "/live", "").status());
      } finally {
        hang.complete(null);
        watch.close();
      }
    }
  }
}
