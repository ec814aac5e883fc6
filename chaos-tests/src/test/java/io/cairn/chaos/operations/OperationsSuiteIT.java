package io.cairn.chaos.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.Directories;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs one round of {@code bin/chaos --suite operations}. */
@Tag("full")
class OperationsSuiteIT {
  @Test
  void aRoundOfRandomCommandsAndSignalsViolatesNothing() throws Exception {
    long seed = Long.getLong("cairn.seed", 1 + ThreadLocalRandom.current().nextInt(1_000_000));
    // The logs are written where CI looks for those of failed tests, and deleted after a success.
    Path keep = Path.of("target", "failed-tests", "OperationsSuiteIT-" + seed);
    OperationsRun.Options options = new OperationsRun.Options(seed, 0, 1, keep);
    System.out.println(options.command());

    OperationsRun.Result result = OperationsRun.execute(options, System.out::println);

    assertEquals(List.of(), result.verdicts().stream().filter(one -> !one.holds()).toList());
    assertEquals(1, result.rounds());
    Directories.delete(keep);
  }
}
