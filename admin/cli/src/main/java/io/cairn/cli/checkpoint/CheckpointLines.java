package io.cairn.cli.checkpoint;

import io.cairn.admin.answer.CheckpointCounts;
import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.checkpoint.WatchedCheckpoint.WatchedTask;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
  private static boolean showsAsCompleted(CheckpointInfo checkpoint, Look look) {
    return look.wraps()
        && NOT_RETAINED.contains(checkpoint.state())
        && checkpoint.reason().isEmpty();
  }

  /** Renders a job's checkpoints. */
  static List<String> list(CheckpointHistory answer, Look look) {
    CheckpointCounts counts = answer.counts();
    List<String> lines = new ArrayList<>();
    lines.add(
        counts.completed()
            + " completed, "
            + counts.aborted()
            + " aborted, "
            + counts.inProgress()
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
    for (CheckpointInfo c : answer.checkpoints()) {
      String reason = c.reason();
      hasFootnote |= showsAsCompleted(c, look);
      table.row(
          c.id(),
          c.kind(),
          showsAsCompleted(c, look) ? "COMPLETED*" : c.state(),
          look.ago(c.requestedAt()),
          c.acks() + "/" + c.taskCount(),
          Words.millis(c.durationMillis()),
          Words.bytes(c.uploadedBytes()),
          Words.bytes(c.stateBytes()),
          c.base(),
          c.attempt(),
          reason);
      if (!reason.isEmpty() && !look.wide()) {
        reasons.add(c.id() + " was aborted: " + reason);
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

  /** Renders a job's slowest checkpoints, each with its longest step. */
  static List<String> slowest(CheckpointHistory answer, Look look) {
    if (answer.checkpoints().isEmpty()) {
      return List.of("no completed checkpoint is remembered yet");
    }
    Table table = new Table("ID", "REQUESTED", "TIME", "LONGEST STEP");
    for (CheckpointInfo c : answer.checkpoints()) {
      CheckpointInfo.Step step = c.blamed();
      table.row(
          c.id(),
          look.ago(c.requestedAt()),
          Words.millis(c.totalMillis()),
          step == null ? "" : Words.millis(step.millis()) + " for " + step.what());
    }
    return table.lines(look);
  }

  /**
   * Renders a checkpoint with its tasks.
   *
   * @param limit how many of the slowest tasks to list
   */
  static List<String> detail(String job, CheckpointInfo c, int limit, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "checkpoint "
            + c.id()
            + " of "
            + job
            + ": "
            + (showsAsCompleted(c, look)
                ? look.state("COMPLETED") + " (no longer retained)"
                : look.state(c.state()))
            + ", "
            + c.kind()
            + (c.savepoint() == null ? "" : " " + c.savepoint())
            + ", attempt "
            + c.attempt()
            + (c.base() == 0 ? ", full" : ", base " + c.base()));
    PathLines.blame(c).ifPresent(lines::add);
    lines.add("requested  " + look.since(c.requestedAt()));
    lines.add(
        "progress   "
            + c.acks()
            + "/"
            + c.taskCount()
            + " acked, "
            + c.local()
            + " local, after "
            + Words.millis(c.durationMillis()));
    lines.add(
        "size       "
            + Words.bytes(c.stateBytes())
            + ", uploaded "
            + Words.bytes(c.uploadedBytes())
            + inFlight(c.overtakenBytes()));
    String reason = c.reason();
    if (!reason.isEmpty()) {
      lines.add("aborted    " + reason + cause(c.cause()));
    }
    lines.add("");
    lines.addAll(PathLines.steps(c, look));
    lines.addAll(tasks(c, limit, look));
    return lines;
  }

  private static String inFlight(long bytes) {
    return bytes == 0 ? "" : ", " + Words.bytes(bytes) + " of it in-flight records";
  }

  private static String cause(CheckpointInfo.@Nullable Cause cause) {
    if (cause == null) {
      return "";
    }
    String task = cause.operator() == null ? "" : "; " + cause.operator() + "/" + cause.instance();
    return task + (cause.who().isEmpty() ? "" : "; by " + cause.who());
  }

  private static List<String> tasks(CheckpointInfo checkpoint, int limit, Look look) {
    Map<Integer, CheckpointInfo.Task> rows = new HashMap<>();
    checkpoint.tasks().forEach(row -> rows.put(row.task(), row));
    if (rows.isEmpty()) {
      return List.of("the details of its tasks are no longer kept");
    }
    List<WatchedTask> slowest = WatchedCheckpoint.none(0).next(checkpoint, 0).tasks();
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
      CheckpointInfo.Task row = Objects.requireNonNull(rows.get(task.task()));
      table.row(
          task.name(),
          task.agent(),
          task.shownPhase(),
          Words.millis(row.barrierDelayMillis()),
          Words.millis(row.alignMillis()),
          Words.millis(row.localMillis()),
          Words.millis(row.uploadMillis()),
          Words.bytes(task.bytes()),
          Words.bytes(row.stateBytes()));
    }
    List<String> lines = new ArrayList<>(table.lines(look));
    if (shown < slowest.size()) {
      lines.add("and " + (slowest.size() - shown) + " faster tasks; --limit or -o wide shows them");
    }
    return lines;
  }
}
