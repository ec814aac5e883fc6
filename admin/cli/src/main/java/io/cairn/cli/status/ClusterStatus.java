package io.cairn.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;

/**
 * The state of a cluster at one moment, as the admin API reports it.
 *
 * @param cluster the response of {@code GET cluster}
 * @param members the coordinators and their states, from the response of {@code GET health}. The
 *     list is empty if the health check could not compare the coordinators' states.
 * @param alarms the alarms, the most severe first
 * @param jobs the jobs in the response of {@code GET jobs}
 * @param recent the recent checkpoints of jobs that have not ended
 * @param problems the reasons why this status is incomplete or may be out of date. The list is
 *     empty if the status is complete and a majority of the coordinators has confirmed it.
 */
record ClusterStatus(
    JsonNode cluster,
    JsonNode members,
    List<ReportedAlarm> alarms,
    JsonNode jobs,
    List<JobCheckpoints> recent,
    List<String> problems) {

  /**
   * The recent checkpoints of one job.
   *
   * @param list the response of {@code GET jobs/JOB/checkpoints}
   */
  record JobCheckpoints(JsonNode job, JsonNode list) {
    /** Returns the oldest checkpoint that is in progress, or a missing node if there is none. */
    JsonNode running() {
      long id = job.path("running").path(0).asLong(0);
      return id == 0 ? MissingNode.getInstance() : find(id);
    }

    /** Returns the newest COMPLETED checkpoint, or a missing node if there is none. */
    JsonNode lastCompleted() {
      return find(job.path("lastCompleted").asLong());
    }

    private JsonNode find(long id) {
      for (JsonNode checkpoint : list.path("checkpoints")) {
        if (checkpoint.path("id").asLong() == id) {
          return checkpoint;
        }
      }
      return MissingNode.getInstance();
    }
  }

  ClusterStatus {
    alarms = List.copyOf(alarms);
    recent = List.copyOf(recent);
    problems = List.copyOf(problems);
  }

  /** Returns whether the status is complete and a majority of the coordinators has confirmed it. */
  boolean isComplete() {
    return problems.isEmpty();
  }

  /** Returns the status as JSON for programs. The keys are documented in docs/cli.md. */
  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("complete", isComplete());
    problems.forEach(json.putArray("problems")::add);
    ArrayNode reported = json.putArray("alarms");
    alarms.forEach(alarm -> reported.add(alarm.json()));
    json.put("verdict", StatusVerdict.of(alarms).name().toLowerCase(Locale.ROOT));
    json.set("cluster", cluster);
    json.set("members", members);
    json.set("jobs", jobs);
    ArrayNode checkpoints = json.putArray("checkpoints");
    for (JobCheckpoints of : recent) {
      ObjectNode one = checkpoints.addObject();
      one.set("jobId", of.job().path("id"));
      one.set("last", orNull(of.lastCompleted()));
      one.set("running", orNull(of.running()));
    }
    return json;
  }

  private static JsonNode orNull(JsonNode node) {
    return node.isMissingNode() ? NullNode.getInstance() : node;
  }
}
