package io.cairn.cli.checkpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.checkpoint.WatchedCheckpoint.WatchedTask;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Renders checkpoints as text for {@code cairn checkpoint list} and {@code cairn checkpoint show}.
 * This class has no side effects.
 */
final class CheckpointLines {
  /**
   * The states of a checkpoint that completed, and that the cluster has since stopped retaining.
   */
  private static final Set<String> NOT_RETAINED = Set.of("SUBSUMED", "DISCARDED");

  private CheckpointLines() {}

  /**
   * Returns whether to show a checkpoint as COMPLETED although its state is SUBSUMED or DISCARDED.
   * This is done because a user would mistake DISCARDED for a failure. If the output goes to a
   * pipe, or if {@code -o wide} is given, the real state is always shown.
   */
  private static boolean showsAsCompleted(JsonNode checkpoint, Look look) {
    return look.wraps()
        && NOT_RETAINED.contains(checkpoint.path("state").asText())
        && checkpoint.path("reason").asText("").isEmpty();
  }

  /** Renders the response of {@code GET jobs/JOB/checkpoints}. */
  static List<String> list(JsonNode answer, Look look) {
    JsonNode counts = answer.path("counts");
    List<String> lines = new ArrayList<>();
    lines.add(
        counts.path("completed").asLong()
            + " completed, "
            + counts.path("aborted").asLong()
            + " aborted, "
            + counts.path("inProgress").asLong()
            + " in progress");
    Table table =
        new Table(
            "ID",
            "KIND",
            "STATE",
            "REQUESTED",
            "ACKS",
            "TIME",
            "UPLOADED",
            "STATE SIZE",
            "+BASE",
            "+ATTEMPT",
            "+REASON");
    List<String> reasons = new ArrayList<>();
    boolean hasFootnote = false;
    for (JsonNode c : answer.path("checkpoints")) {
      String reason = c.path("reason").asText("");
      hasFootnote |= showsAsCompleted(c, look);
      table.row(
          c.path("id").asLong(),
          c.path("kind").asText(),
          showsAsCompleted(c, look) ? "COMPLETED*" : c.path("state").asText(),
          look.ago(c.path("requestedAt").asLong()),
          c.path("acks").asInt() + "/" + c.path("taskCount").asInt(),
          Words.millis(c.path("durationMillis").asLong()),
          Words.bytes(c.path("uploadedBytes").asLong()),
          Words.bytes(c.path("stateBytes").asLong()),
          c.path("base").asLong(),
          c.path("attempt").asLong(),
          reason);
      if (!reason.isEmpty() && !look.wide()) {
        reasons.add(c.path("id").asLong() + " was aborted: " + reason);
      }
    }
    lines.addAll(table.lines(look));
    if (hasFootnote) {
      lines.add("* completed, but no longer retained, so it cannot be restored");
    }
    if (!reasons.isEmpty()) {
      lines.add("");
      lines.addAll(reasons);
    }
    return lines;
  }

  /**
   * Renders the response of {@code GET jobs/JOB/checkpoints/ID}.
   *
   * @param edges the edges of the job's graph, or a missing node if they are not known
   * @param limit how many of the slowest tasks to list
   */
  static List<String> detail(String job, JsonNode c, JsonNode edges, int limit, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "checkpoint "
            + c.path("id").asLong()
            + " of "
            + job
            + ": "
            + (showsAsCompleted(c, look)
                ? look.state("COMPLETED") + " (no longer retained)"
                : look.state(c.path("state").asText()))
            + ", "
            + c.path("kind").asText()
            + (c.path("savepoint").asText("").isEmpty() ? "" : " " + c.path("savepoint").asText())
            + ", attempt "
            + c.path("attempt").asLong()
            + (c.path("base").asLong() == 0 ? ", full" : ", base " + c.path("base").asLong()));
    LateBarrier.describe(c, edges).ifPresent(late -> lines.add("late       " + late));
    lines.add("requested  " + look.since(c.path("requestedAt").asLong()));
    lines.add(
        "progress   "
            + c.path("acks").asInt()
            + "/"
            + c.path("taskCount").asInt()
            + " acked, "
            + c.path("local").asInt()
            + " local, after "
            + Words.millis(c.path("durationMillis").asLong()));
    lines.add(
        "size       "
            + Words.bytes(c.path("stateBytes").asLong())
            + ", uploaded "
            + Words.bytes(c.path("uploadedBytes").asLong())
            + inFlight(c.path("overtakenBytes").asLong()));
    String reason = c.path("reason").asText("");
    if (!reason.isEmpty()) {
      lines.add("aborted    " + reason + cause(c.path("cause")));
    }
    lines.add("");
    lines.addAll(tasks(c, limit, look));
    return lines;
  }

  private static String inFlight(long bytes) {
    return bytes == 0 ? "" : ", " + Words.bytes(bytes) + " of it in-flight records";
  }

  private static String cause(JsonNode cause) {
    StringBuilder text = new StringBuilder();
    if (cause.path("operator").isTextual()) {
      text.append("; ").append(cause.path("operator").asText());
      text.append("/").append(cause.path("instance").asInt());
    }
    String who = cause.path("who").asText("");
    return text + (who.isEmpty() ? "" : "; by " + who);
  }

  /** Returns the time that a task itself has cost, without the time that it waited for others. */
  private static long ownMillis(JsonNode row) {
    return row.path("barrierDelayMillis").asLong()
        + row.path("localMillis").asLong()
        + row.path("uploadMillis").asLong();
  }

  private static List<String> tasks(JsonNode checkpoint, int limit, Look look) {
    Map<Integer, JsonNode> rows = new HashMap<>();
    checkpoint.path("tasks").forEach(row -> rows.put(row.path("task").asInt(), row));
    if (rows.isEmpty()) {
      return List.of("the details of its tasks are no longer kept");
    }
    List<WatchedTask> slowest =
        new ArrayList<>(WatchedCheckpoint.none(0).next(checkpoint, 0).tasks());
    if (rows.values().stream().anyMatch(row -> row.path("barrierDelayMillis").asLong() > 0)) {
      slowest.sort(
          Comparator.comparingInt(WatchedTask::step)
              .thenComparingLong(
                  task -> -ownMillis(Objects.requireNonNull(rows.get(task.task())))));
    }
    int shown = Math.min(look.wide() ? slowest.size() : limit, slowest.size());
    Table table =
        new Table(
            "TASK",
            "AGENT",
            "PHASE",
            "DELAY",
            "ALIGN",
            "LOCAL",
            "UPLOAD",
            "UPLOADED",
            "STATE SIZE");
    for (WatchedTask task : slowest.subList(0, shown)) {
      JsonNode row = Objects.requireNonNull(rows.get(task.task()));
      table.row(
          task.name(),
          task.agent(),
          task.shownPhase(),
          Words.millis(row.path("barrierDelayMillis").asLong()),
          Words.millis(row.path("alignMillis").asLong()),
          Words.millis(row.path("localMillis").asLong()),
          Words.millis(row.path("uploadMillis").asLong()),
          Words.bytes(task.bytes()),
          Words.bytes(row.path("stateBytes").asLong()));
    }
    List<String> lines = new ArrayList<>(table.lines(look));
    if (shown < slowest.size()) {
      lines.add("and " + (slowest.size() - shown) + " faster tasks; --limit or -o wide shows them");
    }
    return lines;
  }
}
