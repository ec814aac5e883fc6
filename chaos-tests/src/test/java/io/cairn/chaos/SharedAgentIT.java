package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Careless jobs share an agent with one that does nothing wrong. The test is the supervisor. */
class SharedAgentIT {
  @TempDir Path directory;

  private NumbersCluster cluster() throws Exception {
    ClusterPlan plan =
        NumbersCluster.plan("shared").withCoordinators(List.of("c1")).withAgentOption("-Xmx96m");
    return new NumbersCluster(plan, new Pods(), directory);
  }

  /** The job has a library, so that it keeps its static fields when it restarts. */
  private JobHandle submit(NumbersCluster run, String habit) throws IOException {
    Path library = JobJar.withLibraries(directory.resolve("library.jar"), Tag.class);
    return JobHandle.submit(
        run.processes(),
        new JobSubmission(
                directory.resolve("job.jar"),
                CarelessJob.class.getName(),
                habit,
                Map.of("habit", habit),
                JobSubmission.Policy.every(1_000))
            .withLibraries(List.of(library)));
  }

  private static String restartTheAgentThatExits(LocalCluster cluster) throws Exception {
    String agent =
        Await.value(JobHandle.BOUND, cluster::dead, dead -> !dead.isEmpty(), "an agent exits")
            .get(0);
    assertEquals(ExitCode.NEEDS_RESTART, cluster.child(agent).awaitExitCode(JobHandle.BOUND));
    cluster.restart(agent);
    return agent;
  }

  @Test
  @Tag("slow")
  void alarmsNameTheCarelessJobsAndAnUnusableAgentExits() throws Exception {
    try (NumbersCluster run = cluster()) {
      LocalCluster cluster = run.processes();
      run.startJob();
      JobHandle untidy = submit(run, "untidy");
      JobHandle stuck = submit(run, "stuck");
      untidy.awaitRunning();
      stuck.awaitRunning();
      stuck.set("cancellationTimeoutMillis", 17_000);
      stuck.awaitNextCheckpoint();
      untidy.cancel();
      Pods.awaitAlarm(cluster, "jvm-defaults-changed untidy: .*time zone is Pacific/Chatham.*");
      stuck.cancel();
      Pods.awaitAlarm(cluster, "threads-left untidy: .*'refresher' outlived.*");
      Pods.awaitAlarm(cluster, "task-not-stopped stuck: .*waitForEver.*the agent restarts.*");

      String agent = restartTheAgentThatExits(cluster);
      Pods.awaitAlarm(
          cluster, "agent-killed " + agent + ": exited to end a cancelled task.*waitForEver.*");
      assertEquals(List.of(), run.job().info().failures(), "the neighbour was moved in time");

      JobHandle leak = submit(run, "leak");
      Await.until(JobHandle.BOUND, () -> !cluster.dead().isEmpty(), () -> "an agent exits");
      leak.cancel();
      agent = restartTheAgentThatExits(cluster);
      Pods.awaitAlarm(cluster, "agent-killed " + agent + ": ran out of Java heap.*");
      run.assertExact();
    }
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({"leak, ran out of Java heap", "stuck, exited to end a cancelled task"})
  void theGuiltyJobIsHeldAlthoughTheLeaderChangesAfterEachExit(String habit, String what)
      throws Exception {
    try (NumbersCluster run = cluster()) {
      LocalCluster cluster = run.processes();
      run.startJob();
      JobHandle guilty = submit(run, habit);
      guilty.set("cancellationTimeoutMillis", 1);
      // A fourth restart could arrive just after the job has been held, and would release it.
      AtomicInteger restartsLeft = new AtomicInteger(habit.equals("stuck") ? 3 : 0);
      AtomicBoolean cancel = new AtomicBoolean(true);
      Await.until(
          Duration.ofMinutes(8),
          () -> {
            for (String agent : cluster.dead()) {
              cluster.restart(agent);
              Await.until(JobHandle.BOUND, () -> cluster.ready(agent), () -> agent + " is ready");
              Pods.awaitAlarm(cluster, "agent-killed " + agent + ": " + what + ".*");
              cluster.kill("c1");
              cluster.restart("c1");
              cancel.set(true);
            }
            JobInfo job = guilty.info();
            if (job.state().equals("RUNNING")
                && cancel.getAndSet(false)
                && restartsLeft.getAndDecrement() > 0) {
              run.cairn("job", "restart", habit, "--yes");
            }
            return job.state().equals("HELD") && cluster.dead().isEmpty();
          },
          () -> "the job is held");
      Pods.awaitAlarm(cluster, "job-held " + habit + ": .*3 agents .*");
      assertTrue(run.cairn("events").contains(what));
      run.assertExact();
    }
  }
}
