package io.cairn.chaos.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.CliResult;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Launch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes twenty small jobs on four agents through a rolling restart, a rebalance and a move. */
@Tag("full")
class TwentyJobsIT {
  private static final Duration BOUND = Duration.ofMinutes(5);
  private static final int JOBS = 20;

  @TempDir private Path directory;
  private LocalCluster cluster;

  @Test
  void theAgentsStayEvenAndTheOutputExact() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("twenty-jobs", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1", "a2", "a3", "a4"), 16, List.of())
            .withPool("apart", List.of("p1"));
    try (LocalCluster started = LocalCluster.create(plan, line -> {})) {
      cluster = started;
      cluster.start();
      submitAll();
      assertEven("after the submissions");

      restartAll();
      assertEven("after the rolling restart");
      List<Long> attempts = attempts();
      System.out.println("attempts: " + attempts);
      assertTrue(Collections.max(attempts) <= 3, attempts::toString);

      cluster.startAddedAgent("a5");
      Await.until(BOUND, () -> used().size() == 5, () -> "a5 registers");
      assertTrue(type("pool", "rebalance", "--dry-run").contains("would move"));
      assertEquals(attempts, attempts());
      type("pool", "rebalance");
      assertEven("after the rebalance");

      assertTrue(type("job", "move", "ledger0", "apart").contains("RUNNING in the pool apart"));
      assertEquals(2, cluster.admin().agent("p1").orElseThrow().usedSlots());
      assertTrue(type("pool", "list").contains("2/16"));
      assertExact();
    }
  }

  private void submitAll() throws Exception {
    String jar = cluster.admin().uploadJar(JobJar.of(VersionedLedger.class, directory)).sha256();
    var version = new VersionedLedger.Version("v1", 1, 1, 0, 16, VersionedLedger.Defect.NONE);
    for (int job = 0; job < JOBS; job++) {
      String name = "ledger" + job;
      cluster
          .admin()
          .submit(
              version.request(
                  name, jar, directory.resolve(name), Map.of("intervalMillis", 20_000L)));
    }
  }

  /** The shell command names a process in a file, and waits at a pipe until that is restarted. */
  private void restartAll() throws Exception {
    Path asked = Files.createFile(directory.resolve("asked"));
    Path answered = directory.resolve("answered");
    Launch.of("mkfifo", answered.toString()).run(BOUND).requireSuccess();
    CompletableFuture<String> command =
        CompletableFuture.supplyAsync(
            () ->
                type(
                    "cluster",
                    "restart",
                    "echo $ID >%s && read -r done <%s".formatted(asked, answered)));
    for (String id : List.of("a1", "a2", "a3", "a4", "p1", "c1")) {
      Await.until(
          BOUND,
          () -> command.isDone() || Files.readString(asked).strip().equals(id),
          () -> "the turn of " + id);
      assertFalse(command.isDone(), command::join);
      cluster.kill(id);
      cluster.restart(id);
      Files.writeString(answered, "done\n");
    }
    assertTrue(command.get().contains("6 processes are restarted"));
  }

  private void assertEven(String when) throws Exception {
    awaitAll("RUNNING");
    List<Integer> used = used();
    System.out.println("used slots " + when + ": " + used);
    assertTrue(Collections.max(used) - Collections.min(used) <= 2, when + ": " + used);
  }

  private void assertExact() throws Exception {
    for (int job = 0; job < JOBS; job++) {
      cluster.admin().job("ledger" + job).stopWithSavepoint("end");
    }
    awaitAll("FINISHED");
    for (int job = 0; job < JOBS; job++) {
      LedgerOutput output = LedgerOutput.read(directory.resolve("ledger" + job + "/committed"));
      assertTrue(output.size() > 0);
      assertEquals(List.of(), output.differences());
    }
  }

  private void awaitAll(String state) throws Exception {
    Await.until(
        BOUND,
        () -> cluster.admin().jobs().stream().allMatch(job -> job.state().equals(state)),
        () -> "all jobs are " + state);
  }

  private List<Long> attempts() throws InterruptedException {
    return cluster.admin().jobs().stream().map(JobInfo::attempt).toList();
  }

  private List<Integer> used() throws InterruptedException {
    return cluster.admin().agents().stream()
        .filter(agent -> agent.pool().isEmpty())
        .map(AgentInfo::usedSlots)
        .toList();
  }

  @CanIgnoreReturnValue
  private String type(String... words) {
    CliResult result = CliResult.at(cluster.adminAddresses(), List.of(words));
    System.out.println(result.err() + result.out());
    assertEquals(0, result.exit(), result::toString);
    return result.out();
  }
}
