package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a supervisor does to a cluster: it applies a list of jobs, probes, and sends SIGTERM. */
@Tag("full")
class SupervisorIT {
  private static final Duration BOUND = FlightDelaysRun.BOUND;

  @TempDir Path directory;

  @Test
  void everyProcessIsStoppedInTurnAndTheJobNeverFails() throws Exception {
    try (NumbersCluster run = new NumbersCluster("supervisor", directory)) {
      LocalCluster cluster = run.processes();
      cluster.start();
      run.output().arrive(200);
      Path file = applyFromAUrl(run);
      run.output().awaitMore(BOUND);

      for (String agent : List.of("a1", "a2")) {
        terminate(cluster, agent);
        assertEquals("STOPPED", cluster.admin().agent(agent).orElseThrow().state());
        run.output().awaitMore(BOUND);
        String health = cluster.admin().health().alarms().toString();
        assertFalse(health.contains("agent-"), health);
        cluster.restart(agent);
        Agents.awaitState(BOUND, cluster.admin(), agent, "REGISTERED");
      }
      run.job().info().placement().forEach(task -> assertEquals("a1", task.agent()));
      handOver(cluster);
      run.output().awaitMore(BOUND);
      assertEquals(0, run.job().info().restarts(), "restarts after a failure");

      Files.delete(file);
      Path list = file.getParent();
      assertEquals("", run.cairn("job", "apply", "-f", list, "--prune=2"), "it is on list 1");
      assertEquals(
          "numbers: stop with a savepoint",
          run.cairn("job", "apply", "-f", list, "--prune").strip());
      assertEquals(1, run.job().client().savepoints().size());
      int unused = run.output().assertExact();
    }
  }

  private Path applyFromAUrl(NumbersCluster run) throws Exception {
    byte[] jar = Files.readAllBytes(run.jar());
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/job.jar",
        exchange -> {
          exchange.sendResponseHeaders(200, jar.length);
          try (OutputStream body = exchange.getResponseBody()) {
            body.write(jar);
          }
        });
    server.start();
    try {
      String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(jar));
      String place =
          "jar: http://127.0.0.1:%d/job.jar\nsha256: \"%s\""
              .formatted(server.getAddress().getPort(), hash);
      Path file = run.jobFile(place, 0, "intervalMillis: 300");
      run.cairn("job", "apply", "-f", file.getParent(), "--prune", "--await-agents=2");
      return file;
    } finally {
      server.stop(0);
    }
  }

  private static void handOver(LocalCluster cluster) throws Exception {
    String leader = Leaders.await(BOUND, cluster.admin(), cluster.coordinators());
    List<HostPort> followers = new ArrayList<>(cluster.adminAddresses());
    Await.until(BOUND, () -> probe(followers.get(0), "/ready") == 200, () -> "c1 is ready");
    followers.remove(cluster.coordinators().indexOf(leader));
    terminate(cluster, leader);
    String log = String.join("\n", cluster.child(leader).log());
    assertTrue(
        log.contains("has taken over the leadership") && !log.contains("no other coordinator"),
        log);
    for (HostPort follower : followers) {
      assertEquals(200, probe(follower, "/live"));
      Await.until(BOUND, () -> probe(follower, "/ready") == 200, () -> follower + " is ready");
    }
  }

  private static int probe(HostPort admin, String path) throws IOException {
    return ((HttpURLConnection) URI.create("http://" + admin + path).toURL().openConnection())
        .getResponseCode();
  }

  private static void terminate(LocalCluster cluster, String id) throws Exception {
    assertTrue(cluster.child(id).process().toHandle().destroy());
    assertTrue(cluster.child(id).awaitEnd(BOUND), id + " ends");
  }

  /** Both StatefulSets of the Helm chart roll at the same time. The timeouts are the defaults. */
  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void theLeaderAndABusyAgentAreStoppedTogetherAndTheJobNeverFails() throws Exception {
    try (NumbersCluster run =
        new NumbersCluster(NumbersCluster.plan("together"), new Loopback(), directory)) {
      LocalCluster cluster = run.processes();
      run.startJob();
      for (int round = 1; round <= 10; round++) {
        List<String> both =
            new ArrayList<>(
                List.of(
                    Leaders.await(BOUND, cluster.admin(), cluster.coordinators()),
                    run.job().agentOf("count", 0)));
        Collections.rotate(both, round);
        both.forEach(id -> assertTrue(cluster.child(id).process().toHandle().destroy()));
        for (String id : both) {
          assertEquals(0, cluster.child(id).awaitExitCode(BOUND), id);
          cluster.restart(id);
        }
        Await.until(BOUND, () -> both.stream().allMatch(cluster::ready), () -> both + " are ready");
        cluster
            .agents()
            .forEach(agent -> Agents.awaitState(BOUND, cluster.admin(), agent, "REGISTERED"));
        Pods.awaitNoAlarm(cluster, "churn");
        run.output().awaitMore(BOUND);
        JobInfo job = run.job().info();
        assertEquals(0, job.restarts(), "round " + round + ": " + job.reason());
      }
      run.assertExact();
    }
  }
}
