package io.cairn.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MemberHealth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state of a cluster at one moment, as the admin API reports it.
 *
 * @param members the coordinators and their states. The list is empty if the health check could not
 *     compare the coordinators' states.
 * @param alarms the alarms, the most severe first
 * @param recent the recent checkpoints of jobs that have not ended
 * @param problems the reasons why this status is incomplete or may be out of date. The list is
 *     empty if the status is complete and a majority of the coordinators has confirmed it.
 * @param agentReleases the known releases of the running agents, by id
 */
record ClusterStatus(
    ClusterInfo cluster,
    List<MemberHealth> members,
    List<ReportedAlarm> alarms,
    List<JobInfo> jobs,
    List<JobCheckpoints> recent,
    List<String> problems,
    Map<String, String> agentReleases) {

  /** The recent checkpoints of one job. */
  record JobCheckpoints(JobInfo job, List<CheckpointInfo> checkpoints) {
    /** Returns the oldest checkpoint that is in progress. */
    Optional<CheckpointInfo> running() {
      return job.running().stream().findFirst().flatMap(this::find);
    }

    /** Returns the newest COMPLETED checkpoint. */
    Optional<CheckpointInfo> lastCompleted() {
      return find(job.lastCompleted());
    }

    private Optional<CheckpointInfo> find(long id) {
      return checkpoints.stream().filter(checkpoint -> checkpoint.id() == id).findFirst();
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

  /**
   * Returns the status as JSON for programs. The keys are documented in docs/cli.md. {@code sent}
   * returns a record as the coordinator sent it.
   */
  ObjectNode json(Function<Object, JsonNode> sent) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("complete", isComplete());
    problems.forEach(json.putArray("problems")::add);
    ArrayNode reported = json.putArray("alarms");
    alarms.forEach(alarm -> reported.add(alarm.json()));
    json.put("verdict", StatusVerdict.of(alarms).name().toLowerCase(Locale.ROOT));
    json.set("cluster", sent.apply(cluster));
    members.stream().map(sent).forEach(json.putArray("members")::add);
    agentReleases.forEach(json.putObject("agentReleases")::put);
    jobs.stream().map(sent).forEach(json.putArray("jobs")::add);
    ArrayNode checkpoints = json.putArray("checkpoints");
    for (JobCheckpoints of : recent) {
      ObjectNode one = checkpoints.addObject();
      one.put("jobId", of.job().id());
      one.set("last", of.lastCompleted().map(sent).orElse(NullNode.getInstance()));
      one.set("running", of.running().map(sent).orElse(NullNode.getInstance()));
    }
    return json;
  }
}
