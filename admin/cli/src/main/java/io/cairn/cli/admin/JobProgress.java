package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the progress of a job's tasks, and renders it as the table of {@code cairn job show}. */
final class JobProgress {
  private JobProgress() {}

  /**
   * Reads a job's description from the admin API. If the job is running, also reads its progress,
   * and adds the progress to the description as the field {@code movement}.
   */
  static JsonNode with(AdminClient client, String path) throws InterruptedException {
    JsonNode job = client.get(path);
    // A stopping job counts as running here, because it may wait a long time for an external system
    // to accept its last output.
    boolean runs = Set.of("RUNNING", "STOPPING").contains(job.path("state").asText());
    if (job instanceof ObjectNode shown && runs) {
      try {
        shown.set("movement", client.get("jobs/id:" + job.path("id").asLong() + "/movement"));
      } catch (AdminException unknown) {
        // Either the coordinator is too old to report progress, or there is no leader. The job is
        // shown without its progress.
      }
    }
    return job;
  }

  /** Renders a table with one row for each task that is placed on an agent. */
  static Iterable<String> table(JsonNode placement, JsonNode movement, Look look) {
    Map<Integer, JsonNode> paces = new HashMap<>();
    movement.path("tasks").forEach(task -> paces.put(task.path("task").asInt(), task));
    if (paces.isEmpty()) {
      return AdminOptions.table(
          new Table("TASK", "AGENT", "PHASE"),
          placement,
          (table, task) -> table.row(name(task), agent(task), phase(task)),
          look);
    }
    boolean timed = paces.values().stream().anyMatch(pace -> pace.has("timeMillis"));
    String[] heads = {
      "TASK", "AGENT", "PHASE", "BUSY", "BACKPRESSURE", "RECORDS/S", "INPUT READ", "WATERMARK"
    };
    int columns = timed ? heads.length : heads.length - 1;
    return AdminOptions.table(
        new Table(Arrays.copyOf(heads, columns)),
        placement,
        (table, task) ->
            table.row(Arrays.copyOf(row(task, paces.get(task.path("task").asInt())), columns)),
        look);
  }

  private static Object[] row(JsonNode task, @Nullable JsonNode pace) {
    if (pace == null) {
      return new Object[] {name(task), agent(task), phase(task), "", "", "", "", ""};
    }
    return new Object[] {
      name(task),
      agent(task),
      phase(task),
      pace.path("busyPercent").asInt() + " %",
      pace.path("blockedPercent").asInt() + " %",
      records(pace),
      input(pace.path("input")),
      time(pace.path("timeMillis"))
    };
  }

  private static String name(JsonNode task) {
    return task.path("operator").asText() + "/" + task.path("instance").asInt();
  }

  private static String agent(JsonNode task) {
    return task.path("agent").asText();
  }

  private static String phase(JsonNode task) {
    return task.path("phase").asText();
  }

  /**
   * Formats a task's rate in records per second. For a source, the rate counts the emitted records.
   * For any other task, it counts the records that the task reads.
   */
  private static String records(JsonNode pace) {
    double read = pace.path("readPerSecond").asDouble();
    double perSecond = read > 0 ? read : pace.path("emittedPerSecond").asDouble();
    return String.format(Locale.ROOT, perSecond < 10 ? "%.1f" : "%,.0f", perSecond);
  }

  /**
   * Formats a task's watermark as a time of day in UTC. The date is shown in a line above the
   * table.
   */
  private static String time(JsonNode millis) {
    return millis.isMissingNode()
        ? ""
        : Instant.ofEpochMilli(millis.asLong())
            .truncatedTo(ChronoUnit.SECONDS)
            .toString()
            .substring(11, 19);
  }

  private static String input(JsonNode input) {
    if (input.isMissingNode()) {
      return "";
    }
    double read = input.path("read").asDouble();
    double all = read + input.path("left").asDouble();
    return all == 0 ? "" : (int) Math.floor(100 * read / all) + " %";
  }
}
