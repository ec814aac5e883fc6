package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Says which tasks a job that is being deployed waits for. */
public final class OpeningTasks {
  private static final int NAMED = 3;

  private OpeningTasks() {}

  /** Returns one line, or nothing unless the job is DEPLOYING. */
  public static Optional<String> of(JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || job.status() != JobStatus.DEPLOYING) {
      return Optional.empty();
    }
    int[] open =
        IntStream.range(0, attempt.placement().size())
            .filter(task -> attempt.tasks().get(task) == null)
            .toArray();
    String named =
        Arrays.stream(open)
            .limit(NAMED)
            .mapToObj(
                task ->
                    job.spec().graph().taskName(task)
                        + " on "
                        + attempt.placement().get(task).agent())
            .collect(Collectors.joining(", "));
    return Optional.of(
        ShownNames.in(
            job,
            "it waits for %s%s to %s"
                .formatted(
                    named,
                    open.length > NAMED ? " and " + (open.length - NAMED) + " more" : "",
                    attempt.restoreFrom().isNone()
                        ? "load the code and open"
                        : "restore checkpoint " + attempt.restoreFrom() + " and open")));
  }
}
