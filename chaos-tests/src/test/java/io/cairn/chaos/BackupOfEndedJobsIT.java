package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup has the state of a name whose job was stopped or cancelled. */
@Tag("slow")
class BackupOfEndedJobsIT {
  @TempDir Path directory;

  @Test
  void aNewClusterContinuesAnEndedJobExactlyFromTheBackup() throws Exception {
    Path store = directory.resolve("old-store");
    Path backup = directory.resolve("backup");
    try (NumbersCluster lost = new NumbersCluster("lost", directory)) {
      lost.processes().startOn(store.toUri().toString());
      lost.output().arrive(100);
      Path file = lost.jobFile("jar: " + lost.jar(), 0, "intervalMillis: 300");
      lost.cairn("job", "apply", "-f", file, "--await-agents=2");
      lost.output().awaitMore(JobHandle.BOUND);
      lost.cairn("job", "stop", "numbers", "--yes");
      lost.job().awaitFinished();
      String stopped = lost.cairn("cluster", "backup", backup, "--root", store);
      assertTrue(stopped.contains("/jobs/1/savepoints/savepoint-"), stopped);
      assertEquals(stopped, lost.cairn("cluster", "backup", backup, "--root", store));

      lost.cairn("job", "apply", "-f", file);
      JobHandle second = lost.job();
      Await.until(JobHandle.BOUND, () -> second.info().lastCompleted() > 0, () -> "a checkpoint");
      lost.cairn("job", "cancel", "numbers", "--yes");
      String cancelled = lost.cairn("cluster", "backup", backup, "--root", store);
      assertTrue(cancelled.contains("/jobs/2/checkpoints/"), cancelled);
    }
    Files.move(store, directory.resolve("gone"));
    try (NumbersCluster run = new NumbersCluster("recovered", directory)) {
      run.processes().start();
      run.cairn("job", "restore", backup, "--job=numbers");
      run.assertExact();
    }
  }
}
