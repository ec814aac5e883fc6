package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.agent.Directories;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.examples.flights.verdict.Difference;
import io.cairn.examples.flights.verdict.OutputVerdict;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes: the agents lose their disks, and of the newest checkpoint files are missing in
 * the store. The job is held until a person has brought them back, or gives that checkpoint up.
 */
@Tag("full")
class DamagedCheckpointIT {
  private static final String JOB = "flight-delays";
  private static final long REPEAT = 3;
  private static final JobSubmission.Policy POLICY =
      new JobSubmission.Policy(1_000, 120_000, 3, 200);

  @TempDir private Path aside;

  @Test
  void theJobIsHeldUntilTheFilesAreBack() throws Exception {
    try (FlightDelaysRun run = FlightDelaysRun.start(plan("repaired"), REPEAT, POLICY)) {
      long newest = loseTheNewest(run);
      assertSaysWhatToDo(run, newest);
      String before = run.leader();
      run.cluster().kill(before);
      Await.until(
          FlightDelaysRun.BOUND, () -> !run.leader().equals(before), () -> "another leader");
      run.cluster().restart(before);
      assertEquals("HELD", run.job().info().state(), "for the next leader too");

      bringBack(run);
      result(run, "job restart " + JOB + " --yes");
      result(run, "checkpoint resume " + JOB);
      run.awaitFinished();
      run.assertExact();
    }
  }

  /** Nothing is missing then; what was committed since is there twice, perhaps in another order. */
  @Test
  void aPersonCanGoBackToAnOlderCheckpoint() throws Exception {
    try (FlightDelaysRun run = FlightDelaysRun.start(plan("given-up"), REPEAT, POLICY)) {
      long newest = loseTheNewest(run);
      result(run, "job restart " + JOB + " --yes --from " + (newest - 1));
      result(run, "checkpoint resume " + JOB);
      run.awaitFinished();
      OutputVerdict verdict = run.verdict();
      Set<Difference.Kind> found = verdict.counts().keySet();
      assertTrue(found.contains(Difference.Kind.DUPLICATE), verdict.summary());
      assertFalse(found.contains(Difference.Kind.MISSING), verdict.summary());
      assertFalse(found.contains(Difference.Kind.FINAL_MISMATCH), verdict.summary());
      CheckpointInfo given = run.job().checkpoint(newest);
      assertTrue(Set.of("SUBSUMED", "DISCARDED").contains(given.state()), given.toString());
    }
  }

  private static ClusterPlan plan(String name) {
    return ClusterPlan.small(name, ClusterPlan.Store.FILE, false);
  }

  /** Moves aside what was written for the newest checkpoint, and takes the agents' disks. */
  private long loseTheNewest(FlightDelaysRun run) throws Exception {
    run.job().awaitCompletedCount(3);
    // This avoids the command line, whose first run may outlast the job's input on a busy machine.
    run.job().command(JobClient::pauseCheckpoints);
    run.job().await("no checkpoint is in progress", job -> job.running().isEmpty());
    long newest = run.job().lastCompleted();
    LocalCluster cluster = run.cluster();
    cluster.agents().forEach(cluster::kill);
    int missing = 0;
    for (Path file : list(segments(run))) {
      if (file.getFileName().toString().startsWith(newest + "-")) {
        Files.move(file, aside.resolve(file.getFileName()));
        missing++;
      }
    }
    assertTrue(missing > 0, "checkpoint " + newest + " wrote something");
    for (String agent : cluster.agents()) {
      Directories.delete(cluster.directory().resolve(agent));
      cluster.restart(agent);
    }
    run.job().awaitState("HELD");
    return newest;
  }

  private void bringBack(FlightDelaysRun run) throws IOException {
    for (Path file : list(aside)) {
      Files.move(file, segments(run).resolve(file.getFileName()));
    }
  }

  private static void assertSaysWhatToDo(FlightDelaysRun run, long newest) {
    String status = result(run, "status -o wide").replaceAll("\\s+", " ");
    assertTrue(status.contains("is HELD: what it restores is damaged"), status);
    assertTrue(status.contains("repair what is damaged"), status);
    assertTrue(status.contains("cannot be restored from checkpoint " + newest), status);
    assertTrue(status.contains("is missing"), status);
    assertTrue(status.contains("--from " + (newest - 1)), status);
  }

  private static Path segments(FlightDelaysRun run) {
    return Path.of(URI.create(run.cluster().store()))
        .resolve("jobs/" + run.job().id() + "/segments");
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.toList();
    }
  }

  private static String result(FlightDelaysRun run, String command) {
    CliResult result = CliResult.at(run.cluster(), Arrays.asList(command.split(" ", -1)));
    assertEquals(0, result.exit(), result.toString());
    return result.output();
  }
}
