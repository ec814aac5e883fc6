package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A whole cluster under TLS that asks for tokens and secrets: every port, and its clients. */
@Tag("full")
class TlsEndToEndIT {
  private static final long WARM_CHECKPOINTS = 2;
  private static final JobSubmission.Policy POLICY =
      new JobSubmission.Policy(1_000, 120_000, 3, 200);

  @Test
  void theResultIsExactWhenTheLeaderIsKilledAndNobodyWasRefused() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("tls", ClusterPlan.Store.FILE, false).withTls().withAccess();
    try (FlightDelaysRun run = FlightDelaysRun.start(plan, 1, POLICY)) {
      run.job().awaitCompleted(WARM_CHECKPOINTS);
      String leader = run.leader();
      run.cluster().kill(leader);
      assertNotEquals(leader, run.leader(), "another replica leads");
      run.cluster().restart(leader);
      run.awaitFinished();
      run.assertExact();
      assertEquals(1, run.job().attempt(), "no task was restarted");
      for (String process : List.of("c1", "c2", "c3", "a1", "a2")) {
        Path log = run.cluster().directory().resolve("logs").resolve(process + ".log");
        List<String> refusals =
            Files.readAllLines(log).stream().filter(line -> line.contains("TLS")).toList();
        assertEquals(List.of(), refusals, process);
      }
    }
  }
}
