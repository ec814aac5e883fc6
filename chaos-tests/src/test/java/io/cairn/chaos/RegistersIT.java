package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.workload.RegisterClients;
import io.cairn.localcluster.Await;
import io.cairn.process.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Settings of a job as registers: written and read through every replica, while leaders are killed,
 * and stopped for longer than an election takes, so that they wake up believing that they lead.
 * What the clients saw is linearizable.
 */
@Tag("full")
class RegistersIT {
  private static final int REPLICAS = 3;
  private static final int ROUNDS = 3;
  private static final long PAUSE_BETWEEN_CALLS_MILLIS = 20;
  private static final long STOPPED_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

  @TempDir Path root;

  @Test
  void whatClientsSeeIsLinearizableWhileLeadersDieAndSleep() throws Exception {
    try (CoordinatorProcesses cluster =
        CoordinatorProcesses.start(root, REPLICAS, root.resolve("store").toUri().toString())) {
      long job = cluster.submit("registers", 1, Map.of("timeoutMillis", 120_000L)).id();
      List<HostPort> replicas = new ArrayList<>();
      for (int member = 0; member < REPLICAS; member++) {
        replicas.add(cluster.adminAddress(member));
      }
      try (RegisterClients clients =
          new RegisterClients(() -> replicas, job, PAUSE_BETWEEN_CALLS_MILLIS)) {
        clients.start(0);
        for (int round = 0; round < ROUNDS; round++) {
          awaitProgress(clients);
          int killed = cluster.leader();
          cluster.kill(killed);
          awaitProgress(clients);
          cluster.restart(killed);
          awaitProgress(clients);
          int stopped = cluster.leader();
          cluster.pause(stopped);
          LockSupport.parkNanos(STOPPED_NANOS); // longer than an election
          awaitProgress(clients);
          cluster.resume(stopped);
        }
        awaitProgress(clients);
        Verdict verdict = clients.finish();
        assertEquals(List.of(), verdict.violations(), verdict.note());
        assertEquals(RegisterClients.REGISTERS.keySet(), clients.history().objects().keySet());
        cluster.awaitServing();
      }
    }
  }

  /** Waits until both reads and writes have succeeded since: each fault acts on live traffic. */
  private static void awaitProgress(RegisterClients clients) {
    long read = clients.reads() + 10;
    long written = clients.writes() + 10;
    Await.until(
        CoordinatorProcesses.BOUND,
        () -> clients.reads() >= read && clients.writes() >= written,
        () -> "progress: " + clients.reads() + " reads, " + clients.writes() + " writes");
  }
}
