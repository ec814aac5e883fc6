package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A job is cancelled, and is then submitted again under its name with another parallelism. */
@Tag("full")
class ContinueEndToEndIT {

  @Test
  void aJobContinuesFromTheLastCheckpointOfTheJobWithItsName() throws Exception {
    try (FlightDelaysRun run = FlightDelaysRun.start("continue")) {
      run.job().awaitCompleted(2);
      long first = run.job().id();
      AdminException running = assertThrows(AdminException.class, () -> run.continueAt(4));
      assertTrue(running.getMessage().contains("has not ended"), running.getMessage());
      run.job().cancel();
      long last = run.job().lastCompleted();

      run.continueAt(4);
      assertEquals(first, run.job().info().origin().jobId());
      assertEquals(last, run.job().info().origin().checkpointId());
      run.awaitFinished();
      run.assertExact();
      assertEquals(0, run.job().info().restarts());

      AdminException ended = assertThrows(AdminException.class, () -> run.continueAt(2));
      assertTrue(ended.getMessage().contains("end of its input"), ended.getMessage());
    }
  }
}
