package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A runbook: the NameNode hangs for five minutes and is gone for five more, in real time. Both the
 * checkpoints and the output are on that HDFS.
 */
@Tag("full")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class NameNodeGoneIT {
  private static final Duration GONE = Duration.ofMinutes(10);

  /** Of the input, which lasts for longer than that: 8 s each. */
  private static final long ROUNDS = 90;

  private static final JobSubmission.Policy POLICY =
      new JobSubmission.Policy(2_000, 30_000, 3, 200);

  @TempDir Path dir;

  @Test
  void theJobGoesOnAndItsCheckpointsCompleteWhenItIsBack() throws Exception {
    try (HdfsServers hdfs = HdfsServers.start(dir.resolve("hdfs"), Map.of());
        FlightDelaysRun run =
            FlightDelaysRun.start(
                ClusterPlan.small("gone", ClusterPlan.Store.FILE, false)
                    .withStoreAt(hdfs.uri() + "/cairn"),
                URI.create(hdfs.uri() + "/results"),
                ROUNDS,
                POLICY)) {
      run.job().awaitCompletedCount(2);
      long attempt = run.job().attempt();
      hdfs.pause(HdfsServers.Role.NAMENODE);
      long hung = System.nanoTime();
      Await.until(
          GONE.plusMinutes(2),
          () -> {
            JobInfo job = run.job().info();
            assertEquals("RUNNING", job.state(), job::toString);
            assertEquals(attempt, job.attempt(), "no task restarts");
            long nanos = System.nanoTime() - hung;
            if (nanos > GONE.toNanos() / 2 && hdfs.pid(HdfsServers.Role.NAMENODE) != 0) {
              hdfs.kill(HdfsServers.Role.NAMENODE);
            }
            return nanos > GONE.toNanos();
          },
          () -> GONE + " without a NameNode");
      long aborted = run.job().info().counts().aborted();
      assertTrue(aborted >= GONE.toSeconds() / 60, "their timeouts fired: " + aborted);
      CliResult status = CliResult.at(run.cluster(), List.of("status"));
      System.out.println(status.output());
      assertTrue(
          status
              .out()
              .matches(
                  "(?s).*\n!! c\\d: does not reach the blob store.*"
                      + "\n!! flight-delays: no checkpoint.*"),
          "whoever is on call is told: " + status);

      long completed = run.job().info().counts().completed();
      hdfs.start(HdfsServers.Role.NAMENODE);
      run.job().awaitCompletedCount(completed + 2);
      run.job().within(Duration.ofMinutes(8)).awaitFinished();
      assertEquals(attempt, run.job().attempt(), "no task restarts");
      run.assertExact();
    }
  }
}
