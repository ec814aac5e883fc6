package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.admin.JobSubmission;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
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
  void itFailsAlone(String wantsThreads, String reason) throws Exception {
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
      String job = "jobs/" + greedy.send(other.cluster().admin()).path("jobId").asLong();
      Await.until(
          FlightDelaysRun.BOUND,
          () -> {
            JsonNode view = other.cluster().admin().get(job);
            return view.path("attempt").asLong() >= 3
                && view.path("reason").asText().contains(reason);
          },
          () -> "it has failed twice, for " + reason);
      long before = other.job().path("counts").path("completed").asLong();
      Await.until(
          FlightDelaysRun.BOUND,
          () -> other.job().path("counts").path("completed").asLong() > before + 1,
          () -> "the other job takes checkpoints");
      assertEquals(List.of(), other.cluster().dead());
    }
  }
}
