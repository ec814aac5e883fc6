package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminException;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.chaos.cluster.Gates;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.failpoint.Failpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job takes a savepoint while the leader dies. It then stops with another one, and continues. */
@Tag("slow")
class SavepointEndToEndIT {
  private static final int TASKS = 8;

  /** Long enough, at its rate, that the input is not at its end when the job is stopped. */
  private static final long REPEAT = 4;

  @TempDir Path directory;

  @Test
  void aJobGoesOnExactlyFromTheSavepointItStoppedWith() throws Exception {
    Gates gates = new Gates(directory, List.of(Failpoint.BEFORE_ACK));
    try (FlightDelaysRun run =
        FlightDelaysRun.start(
            gates.addTo(FlightDelaysRun.slow("savepoint")), REPEAT, FlightDelaysRun.ON_REQUEST)) {
      run.warmUp();
      saveWhileTheLeaderDies(run, gates);
      stopWithSavepoint(run);
      JobHandle first = run.job();
      Path files = savepoints(run);

      run.submitFrom("job-" + run.job().id() + "/last");
      AdminException inUse =
          assertThrows(AdminException.class, () -> delete(first, "last"), "it is in use");
      assertTrue(
          inUse.getMessage().contains("restores from"), "a reason is given: " + inUse.getMessage());
      run.awaitFinished();
      run.assertExact();

      assertTrue(count(files) > 0, "savepoints have files");
      delete(first, "before");
      delete(first, "last");
      Await.until(
          FlightDelaysRun.BOUND, () -> count(files) == 0, () -> "no file left below " + files);
      assertEquals(List.of(), names(first));
    }
  }

  private static void saveWhileTheLeaderDies(FlightDelaysRun run, Gates gates) throws Exception {
    JobHandle job = run.job();
    String leader = run.leader();
    gates.close("a2", Failpoint.BEFORE_ACK);
    long id = job.command(client -> client.createSavepoint("before")).checkpointId();
    int acks = job.awaitCheckpoint(id, "has an ack", checkpoint -> checkpoint.acks() >= 1).acks();
    run.cluster().kill(leader);
    assertTrue(acks < TASKS, "the kill must fall between two acks");
    gates.open("a2", Failpoint.BEFORE_ACK);
    job.await(
        "its savepoint completes without " + leader,
        () ->
            job.client()
                .savepoint("before")
                .filter(one -> one.state().equals("COMPLETED"))
                .isPresent());
    SavepointInfo saved = job.client().savepoint("before").orElseThrow();
    assertEquals(id, saved.checkpointId());
    assertEquals("SAVEPOINT", saved.kind());
    run.cluster().restart(leader);
    assertEquals(1, run.job().attempt(), "no task was restarted");
    assertTrue(run.job().lastCompleted() != id, "it is not what the job restores from");
  }

  private static void stopWithSavepoint(FlightDelaysRun run) throws Exception {
    JobHandle job = run.job();
    job.stopWithSavepoint("last");
    SavepointInfo last = job.client().savepoint("last").orElseThrow();
    assertEquals("COMPLETED", last.state());
    assertEquals("FINAL_SAVEPOINT", last.kind());
    assertEquals(List.of("last", "before"), names(job), "ended jobs keep their savepoints");
    assertTrue(!run.verdict().exact(), "the input was not at its end");
  }

  private static void delete(JobHandle job, String name) {
    job.command(client -> client.deleteSavepoint(name));
  }

  private static List<String> names(JobHandle job) throws InterruptedException {
    return job.client().savepoints().stream().map(SavepointInfo::name).toList();
  }

  private static Path savepoints(FlightDelaysRun run) {
    return Path.of(URI.create(run.cluster().store()))
        .resolve("jobs/" + run.job().id() + "/savepoints");
  }

  private static long count(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return 0;
    }
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).count();
    }
  }
}
