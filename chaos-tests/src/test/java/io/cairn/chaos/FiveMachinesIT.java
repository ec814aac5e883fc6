package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.examples.flights.FlightDelays;
import io.cairn.localcluster.Await;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The planned work on a cluster, by its commands and in this order: found it, back it up, move its
 * store, restore it from the backup, and restart all of it.
 */
@Tag("full")
class FiveMachinesIT {
  private static final String JOB = FlightDelays.NAME;

  @TempDir Path directory;

  @Test
  void aClusterIsFoundedBackedUpMovedRestoredAndRestarted() throws Exception {
    try (Machines machines = new Machines(directory, "store", "data")) {
      machines.startAll();
      machines.await("OK: ", "status", "--check");
      submit(machines);
      machines.awaitCheckpoint(JOB);

      Path backup = directory.resolve("backup");
      CliResult backedUp =
          machines.type("cluster", "backup", backup.toString(), "--root=" + directory + "/store");
      assertEquals(0, backedUp.exit(), backedUp::toString);
      assertTrue(machines.type("savepoint", "list", JOB).out().contains("no savepoints"));

      machines.killAll();
      Files.move(directory.resolve("store"), directory.resolve("moved"));
      machines.use("moved", "data");
      machines.startAll();
      machines.await("OK: ", "status", "--check");
      machines.awaitCheckpoint(JOB);

      machines.killAll();
      machines.use("new-store", "new-data");
      machines.startAll();
      machines.await("OK: ", "status", "--check");
      String job = backedUp.out().strip().replaceFirst("^" + JOB + ": ", "");
      CliResult restored = machines.type("job", "restore", job, "--no-wait");
      assertEquals(0, restored.exit(), restored::toString);
      machines.awaitCheckpoint(JOB);

      assertEquals(Machines.all().stream().sorted().toList(), restartAll(machines));
      machines.awaitCheckpoint(JOB);
    }
  }

  private void submit(Machines machines) throws IOException {
    CliResult submitted =
        machines.type(
            "job",
            "submit",
            ExampleFiles.jar().toString(),
            "--class=" + FlightDelays.class.getName(),
            "--interval=1000",
            "--no-wait",
            "--set=input=" + ExampleFiles.FLIGHTS.toUri(),
            "--set=output=" + directory.resolve("output").toUri(),
            "--set=repeat=" + FlightDelaysRun.ENDLESS,
            "--set=ratePerSecond=200",
            "--set=parallelism=2");
    assertEquals(0, submitted.exit(), submitted::toString);
  }

  /** A file and a pipe stand for the shell on the machines; whose restart was asked for. */
  private List<String> restartAll(Machines machines) throws Exception {
    Path asked = Files.createFile(directory.resolve("asked"));
    Path answered = directory.resolve("answered");
    Launch.of("mkfifo", answered.toString()).run(FlightDelaysRun.BOUND).requireSuccess();
    String shell = "echo \"$ID\" >>%s && read -r done <%s".formatted(asked, answered);
    ExecutorService person = Executors.newSingleThreadExecutor();
    try {
      Future<CliResult> restart = person.submit(() -> machines.type("cluster", "restart", shell));
      int restarted = 0;
      while (true) {
        int before = restarted;
        Await.until(
            FlightDelaysRun.BOUND.multipliedBy(4),
            () -> restart.isDone() || Files.readAllLines(asked).size() > before,
            () -> "the next is asked for, after " + before);
        if (restart.isDone()) {
          assertEquals(0, restart.get().exit(), () -> "after " + before + ": " + output(restart));
          return Files.readAllLines(asked).stream().sorted().toList();
        }
        machines.restart(Files.readAllLines(asked).get(before));
        Files.writeString(answered, "done\n");
        restarted++;
      }
    } finally {
      person.shutdownNow();
    }
  }

  private static String output(Future<CliResult> result) {
    try {
      return result.get().toString();
    } catch (Exception e) {
      return e.toString();
    }
  }
}
