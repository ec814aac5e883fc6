package io.cairn.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.generator.GeneratorSource;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runtime names a key function that gives two keys for one record. */
@Tag("slow")
class ChangingKeysTest {
  record Visit(long number, DayOfWeek day) {}

  /** Stands in for the hash of an enum constant, which another process would choose anew. */
  private final AtomicInteger process = new AtomicInteger();

  private static Job counting(int tasks, Function<Visit, Integer> key) {
    return (job, arguments) ->
        job.source(
                "visits",
                1,
                () -> new GeneratorSource<>(n -> new Visit(n, DayOfWeek.MONDAY), 1_000_000, 500),
                Visit.class)
            .keyBy(key, Integer.class)
            .reduce("newest", tasks, (older, newer) -> newer);
  }

  private Job dependingOnProcess() {
    return counting(1, visit -> visit.day().getValue() + process.get());
  }

  @Test
  void aKeyThatDiffersBetweenSenderAndReceiverIsNamed() {
    Job job = counting(2, System::identityHashCode);

    var failed = assertThrows(LocalJobException.class, () -> LocalJob.run(job, Map.of()));

    assertTrue(
        failed
            .getMessage()
            .matches(
                "newest/. failed: .* differs between its sender and this task.*hashCode.*fields"),
        failed.getMessage());
  }

  @Test
  void aKeyThatDiffersAfterARestartStopsTheJob() throws Exception {
    try (RestartingJob job = RestartingJob.of(dependingOnProcess(), Map.of()).start()) {
      job.checkpoint();
      job.kill();
      job.checkpoint();
      process.incrementAndGet();
      job.rescale(2);

      var failed = assertThrows(LocalJobException.class, job::awaitRunning);

      assertTrue(
          failed
              .getMessage()
              .matches("newest/. failed: .* other keys than in the process.*hashCode.*fields"),
          failed.getMessage());
    }
  }

  @Test
  void anotherJobWithOtherKeysIsRefused(@TempDir Path directory) throws Exception {
    LocalSavepoint saved;
    try (RestartingJob job = RestartingJob.of(dependingOnProcess(), Map.of()).start()) {
      saved = job.stopWithSavepoint(directory.resolve("saved"));
    }
    process.incrementAndGet();
    try (RestartingJob job = RestartingJob.of(dependingOnProcess(), Map.of()).from(saved).start()) {
      String message = assertThrows(LocalJobException.class, job::awaitRunning).getMessage();
      assertTrue(message.contains("the key function gives other keys than when"), message);
      assertTrue(message.contains("/cairn.keys"), message);
    }
  }

  @Test
  void aKeyThatFollowsTheClockSurvivesARestartIfTheRecordsHaveNoEnum() throws Exception {
    AtomicInteger day = new AtomicInteger();
    Job daily =
        (job, arguments) ->
            job.source(
                    "numbers", 1, () -> new GeneratorSource<>(n -> n, 1_000_000, 500), Long.class)
                .keyBy(number -> day.get(), Integer.class)
                .reduce("newest", 1, (older, newer) -> newer);
    try (RestartingJob job = RestartingJob.of(daily, Map.of()).start()) {
      job.checkpoint();
      day.incrementAndGet();
      assertSurvivesRestart(job);
    }
  }

  @Test
  void aRandomKeyAndOneThatRefusesMadeUpRecordsAreNotJudged() throws Exception {
    Function<Visit, Integer> random = visit -> ThreadLocalRandom.current().nextInt(2);
    Function<Visit, Integer> picky = visit -> Map.of(DayOfWeek.MONDAY, 1).get(visit.day()) + 1;
    for (Function<Visit, Integer> key : List.of(random, picky)) {
      try (RestartingJob job = RestartingJob.of(counting(1, key), Map.of()).start()) {
        assertSurvivesRestart(job);
      }
    }
  }

  private static void assertSurvivesRestart(RestartingJob job) throws Exception {
    job.checkpoint();
    job.kill();
    job.checkpoint();
    assertEquals(List.of(), job.failures());
  }
}
