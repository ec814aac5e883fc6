package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Waits until a job's upgrade or rescale has ended. The cluster carries both through by itself, so
 * it does not matter to them whether anybody waits.
 *
 * @param timeoutSeconds how long to wait without progress
 * @param progress receives a line when the change enters another step
 */
record ChangeWatch(PatientClient client, int timeoutSeconds, Consumer<String> progress) {
  private static final long POLL_MILLIS = 100;
  private static final Set<String> UPGRADING = Set.of("PREPARING", "CUTTING", "STARTING");

  /** Returns whether the job, as {@code GET jobs/JOB} shows it, is being upgraded or rescaled. */
  static boolean isChanging(JsonNode job) {
    return isUpgrading(job) || job.has("rescale");
  }

  static boolean isUpgrading(JsonNode job) {
    return UPGRADING.contains(job.at("/upgrade/status").asText());
  }

  /** Waits until no upgrade or rescale is in progress, and returns the job. */
  JsonNode settled(String path) throws InterruptedException {
    return until(path, job -> !isChanging(job));
  }

  /** Waits until an upgrade has ended, or a later one has begun, and returns the job. */
  JsonNode upgraded(String path, long upgrade) throws InterruptedException {
    return until(path, job -> job.at("/upgrade/id").asLong() != upgrade || !isUpgrading(job));
  }

  private JsonNode until(String path, Predicate<JsonNode> done) throws InterruptedException {
    CopyWatch copying = new CopyWatch(timeoutSeconds, System::nanoTime, progress);
    String shown = "";
    while (true) {
      JsonNode job = client.get(path);
      if (done.test(job)) {
        return job;
      }
      String step = step(job);
      if (!step.equals(shown)) {
        shown = step;
        progress.accept(step);
        copying = new CopyWatch(timeoutSeconds, System::nanoTime, progress);
      }
      if (copying.isOverdue(job.at("/move/missingBytes").asLong())) {
        throw new CliException(
            ExitCode.FAILED,
            "no progress for %d s (%s); the cluster goes on, see 'cairn job show %s'"
                .formatted(timeoutSeconds, step, job.path("name").asText()));
      }
      if (job.at("/move/missingBytes").asLong() > 0) {
        copying.show(CopyLines.move(job.path("move")));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static String step(JsonNode job) {
    String upgrade = "upgrade " + job.at("/upgrade/id").asLong() + ": ";
    return switch (job.at("/upgrade/status").asText()) {
      case "PREPARING" -> upgrade + "agents fetch the new version; the old one keeps running";
      case "CUTTING" -> upgrade + "the old version takes its last checkpoint";
      case "STARTING" -> upgrade + "the new version starts, and must complete a checkpoint";
      default -> "rescaling";
    };
  }
}
