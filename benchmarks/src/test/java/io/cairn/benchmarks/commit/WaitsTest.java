package io.cairn.benchmarks.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WaitsTest {
  @TempDir Path directory;

  @Test
  void anUpdateCountsInThePeriodInWhichItWasDueHoweverLateItIsCommitted() throws IOException {
    Files.writeString(directory.resolve("task-0"), "90 110\n100 110\n105 110\n190 900\n200 900\n");
    Waits waits = Waits.read(directory);
    assertEquals(10, waits.percentile(50, 100, 200));
    assertEquals(710, waits.percentile(99, 100, 200));
    assertEquals(1, waits.commits(1, 100, 200));
  }

  @Test
  void aPeriodHasPassedOnlyWhenEveryTaskHasWrittenAWholeLineBeyondIt() throws IOException {
    Files.writeString(directory.resolve("task-0"), "201 210\n");
    Files.writeString(directory.resolve("task-1"), "150 160\n202 2");
    assertFalse(Waits.read(directory).havePassed(2, 200));
    Files.writeString(directory.resolve("task-1"), "150 160\n202 210\n");
    assertTrue(Waits.read(directory).havePassed(2, 200));
  }
}
