package io.cairn.flink.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.cairn.flink.adapter.plan.FlinkVersions;
import io.cairn.flink.adapter.plan.Plan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the restore tests of Flink's SQL planner with Cairn in place of Flink's cluster. The system
 * property {@code cairn.restore.only} selects the tests whose names contain a regular expression.
 */
@Tag("full")
final class PlannerRestoreTest {
  private static final String ONLY = System.getProperty("cairn.restore.only", "");

  /** A test of an endless job waits for its rows without a limit. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(90);

  private static final Pattern PROCESSING_TIME_WINDOW = Pattern.compile("window.*proc-?time");

  /** In Flink's tests, a window in processing time ends at every multiple of this time. */
  private static final long WINDOW_MILLIS = 5_000;

  private static final int MIN_RESTORED = FlinkVersions.current().startsWith("1.") ? 170 : 200;
  private static final AtomicInteger restored = new AtomicInteger();

  @TempDir static Path directory;

  @TestFactory
  Stream<DynamicTest> aJobFromTheSavepointEmitsTheRowsThatFlinkExpects() throws Exception {
    return RestoreCase.all(directory).stream()
        .filter(test -> Pattern.compile(ONLY).matcher(test.name()).find())
        .map(test -> dynamicTest(test.name(), () -> run(test)));
  }

  private static void run(RestoreCase test) throws InterruptedException {
    if (PROCESSING_TIME_WINDOW.matcher(test.name()).find()) {
      awaitFirstSecondOfWindow();
    }
    List<Plan> plans =
        assertTimeoutPreemptively(
            TIME_LIMIT, () -> CairnEnvironment.run(directory, test::run), test.name());
    assertEquals(1, plans.size(), "jobs that have run on Cairn");
    if (plans.get(0).savepoint().isPresent()) {
      restored.incrementAndGet();
    }
  }

  /**
   * Flink's tests of windows in processing time expect all input rows in one window. They would
   * wait for ever if the clock passed the end of a window between two rows.
   */
  private static void awaitFirstSecondOfWindow() throws InterruptedException {
    long elapsed = System.currentTimeMillis() % WINDOW_MILLIS;
    if (elapsed > 1_000) {
      Thread.sleep(WINDOW_MILLIS - elapsed);
    }
  }

  @AfterAll
  static void enoughSavepointsWereRestored() {
    System.out.println(restored + " jobs have started from a savepoint and passed their test");
    assertTrue(restored.get() >= (ONLY.isEmpty() ? MIN_RESTORED : 0));
  }
}
