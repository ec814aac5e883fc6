package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job that takes all memory, or all threads, ends no agent: the others go on. */
@Tag("full")
class GreedyJobIT {
  private static final JobSubmission.Policy POLICY =
      new JobSubmission.Policy(2_000, 120_000, 3, 200);

  @TempDir Path dir;

  @ParameterizedTest
  @CsvSource({"false, OutOfMemoryError", "true, thousands of threads"})
  void aGreedyJobFailsAlone(String wantsThreads, String reason) throws Exception {
    try (FlightDelaysRun other =
        FlightDelaysRun.start(
            FlightDelaysRun.slow("greedy"), FlightDelaysRun.ENDLESS, FlightDelaysRun.PERIODIC)) {
      other.warmUp();
      JobSubmission greedy =
          new JobSubmission(
              JobJar.of(GreedyJob.class, dir),
              GreedyJob.class.getName(),
              "greedy",
              Map.of(GreedyJob.WANTS_THREADS, wantsThreads),
              POLICY);
      JobHandle.submit(other.cluster(), greedy)
          .await(
              "it has failed twice because of " + reason,
              job -> job.attempt() >= 3 && job.reason().contains(reason));

      other.job().awaitCompletedCount(other.job().info().counts().completed() + 2);
      assertEquals(List.of(), other.cluster().dead());
    }
  }
}
