package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The newest job of a name, as the cluster reports it.
 *
 * @param job the response of {@code GET jobs/JOB}
 * @param settings the settings in force
 * @param inputEnded whether the job has read all its input, so that no job can continue from it
 */
record DeployedJob(JsonNode job, JobVersion version, JsonNode settings, boolean inputEnded) {
  private static final Set<String> ENDED = Set.of("FINISHED", "CANCELLED", "FAILED");

  /** Completes the response of {@code GET jobs/JOB} with the job's definition and settings. */
  static DeployedJob read(PatientClient client, JsonNode job) throws InterruptedException {
    String path = pathOf(job);
    JsonNode definition;
    try {
      definition = client.get(path + "/definition");
    } catch (AdminException e) {
      throw PatientClient.explained(e);
    }
    return new DeployedJob(
        job,
        JobVersion.of(definition),
        client.get(path + "/settings?limit=1").path("settings"),
        definition.path("inputEnded").asBoolean());
  }

  /** Returns the API path of a job by its id, which no later job of the same name has. */
  static String pathOf(JsonNode job) {
    return "jobs/id:" + job.path("id").asLong();
  }

  /** Returns the settings that a submission can have, which are all except {@code paused}. */
  Map<String, Long> numericSettings() {
    Map<String, Long> numbers = new TreeMap<>();
    for (Map.Entry<String, JsonNode> setting : settings.properties()) {
      if (setting.getValue().isNumber()) {
        numbers.put(setting.getKey(), setting.getValue().asLong());
      }
    }
    return numbers;
  }

  static boolean hasEnded(JsonNode job) {
    return ENDED.contains(job.path("state").asText());
  }

  boolean hasEnded() {
    return hasEnded(job);
  }
}
