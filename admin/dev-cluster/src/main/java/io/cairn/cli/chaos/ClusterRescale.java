package io.cairn.cli.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.cli.admin.RequestBodies;
import java.util.Map;

/** Rescales a job once during a run on the cluster, and notices whether that has taken effect. */
final class ClusterRescale {
  private final Map<String, Integer> wanted;
  private final long dueMillis;
  private boolean asked;
  private boolean done;

  /**
   * Plans the rescale.
   *
   * @param wanted the new parallelism of some operators; if it is empty, the job is not rescaled
   * @param dueMillis the time of the rescale, counted from the job's submission
   */
  ClusterRescale(Map<String, Integer> wanted, long dueMillis) {
    this.wanted = wanted;
    this.dueMillis = dueMillis;
  }

  /**
   * Asks for the rescale if it is due.
   *
   * @param path the job's path in the HTTP API
   * @param job the job as the cluster has just described it
   * @param millis the time since the job's submission
   */
  void step(AdminClient client, String path, JsonNode job, long millis)
      throws InterruptedException {
    if (wanted.isEmpty() || job.isMissingNode()) {
      return;
    }
    done = asked && !job.has("rescale") && hasWantedParallelism(job);
    if (!asked && millis >= dueMillis && job.path("state").asText().equals("RUNNING")) {
      ObjectNode body = RequestBodies.byPerson();
      wanted.forEach(body.putObject("operators")::put);
      try {
        var unused = client.post(path + "/rescale", body);
        asked = true;
      } catch (AdminException e) {
        // The cluster refuses to rescale a job that is ending. The run then has no rescale.
        asked = !e.isRetryable();
      }
    }
  }

  private boolean hasWantedParallelism(JsonNode job) {
    for (JsonNode operator : job.path("operators")) {
      int tasks = operator.path("parallelism").asInt();
      if (tasks != wanted.getOrDefault(operator.path("id").asText(), tasks)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the job has run with the new parallelism. */
  boolean isDone() {
    return done;
  }
}
