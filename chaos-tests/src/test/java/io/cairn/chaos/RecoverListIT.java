package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new cluster continues a list of jobs, by the command that the runbook has. */
@Tag("full")
class RecoverListIT {
  private static final Duration BOUND = FlightDelaysRun.BOUND;

  @TempDir Path directory;

  private static Object[] runbook(Path list, String oldStore) throws IOException {
    String line =
        Files.readAllLines(Path.of("../docs/runbooks.md")).stream()
            .filter(text -> text.strip().matches("cairn job apply .*--recover-from.*"))
            .findFirst()
            .orElseThrow();
    return Stream.of(line.strip().split(" ", -1))
        .skip(1)
        .map(word -> word.equals("jobs/") ? list : word.startsWith("hdfs://") ? oldStore : word)
        .toArray();
  }

  @Test
  void aChangedJobContinuesExactlyFromTheOldStoreAndABackupIsFoundByName() throws Exception {
    Path store = directory.resolve("old-store");
    Path backup = directory.resolve("backup");
    try (NumbersCluster lost = new NumbersCluster("lost", directory)) {
      LocalCluster cluster = lost.processes();
      cluster.startOn(store.toUri().toString());
      lost.output().arrive(100);
      Path file = lost.jobFile("jar: " + lost.jar(), 0, "intervalMillis: 300");
      lost.cairn("job", "apply", "-f", file, "--prune", "--await-agents=2");
      lost.output().awaitMore(BOUND);
      lost.cairn("cluster", "backup", backup, "--root", store);
      lost.output().awaitMore(BOUND);
      cluster.agents().forEach(cluster::kill);
      cluster.coordinators().forEach(cluster::kill);
    }
    try (NumbersCluster run = new NumbersCluster("recovered", directory)) {
      run.processes().start();
      Path file = run.jobFile("jar: ../job.jar", 1, "intervalMillis: 300");
      Object[] command = runbook(file.getParent(), store.toUri().toString());

      String said = run.cairn(command);

      assertTrue(said.contains("numbers: continues from checkpoint"), said);
      assertTrue(said.contains("numbers: upgrade"), said);
      assertEquals("numbers: nothing to do; it is RUNNING", run.cairn(command).strip());
      run.output().awaitMore(BOUND);
      Files.delete(file);
      assertEquals("numbers: stop with a savepoint", run.cairn(command).strip());
      int unused = run.output().assertExact();

      run.cairn("job", "restore", backup, "--job=numbers", "--older", "--no-wait");
      assertTrue(run.job().info().origin().store().endsWith("/backup"));
    }
  }
}
