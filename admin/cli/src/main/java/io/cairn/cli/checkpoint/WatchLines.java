package io.cairn.cli.checkpoint;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.checkpoint.WatchedCheckpoint.WatchedTask;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;

/** Renders the progress of a watched checkpoint as text. This class has no side effects. */
final class WatchLines {
  private static final int BAR = 24;
  private static final int TASK_BAR = 9;

  /** The index of a task's last phase. The phases are PENDING, STARTED, LOCAL and ACKED. */
  private static final int LAST_STEP = 3;

  /**
   * The number of screen rows that are not available for tasks. They hold the table's header, the
   * count of omitted tasks, a possible connection error, and the cursor.
   */
  private static final int OTHER_LINES = 4;

  private WatchLines() {}

  /** Renders the progress for a terminal, in no more lines than the terminal has. */
  static List<String> screen(String job, WatchedCheckpoint progress, Look look) {
    CheckpointInfo c = progress.checkpoint();
    List<String> lines = new ArrayList<>();
    lines.addAll(
        look.wrap(
            job
                + " #"
                + c.id()
                + " "
                + c.kind()
                + "  "
                + look.state(progress.state())
                + "  requested "
                + look.since(c.requestedAt())));
    lines.addAll(
        look.wrap("[" + Words.bar(c.acks(), c.taskCount(), BAR) + "] " + counts(progress)));
    if (progress.tasks().isEmpty()) {
      return lines;
    }
    WatchedTask slowest = progress.tasks().get(0);
    if (slowest.barriers() != null) {
      lines.addAll(look.wrap(slowest.name() + " " + awaits(slowest.barriers())));
    }
    if (!slowest.trouble().isEmpty()) {
      lines.addAll(look.wrap(slowest.name() + " tries again: " + slowest.trouble()));
    }
    lines.add("");
    int room = Math.max(1, look.rows() - lines.size() - OTHER_LINES);
    List<WatchedTask> shown = progress.tasks().subList(0, Math.min(room, progress.tasks().size()));
    // A row of the table takes more than one line if the terminal is too narrow for it.
    while (shown.size() > 1 && table(shown, look).size() - 1 > room) {
      shown = shown.subList(0, shown.size() - 1);
    }
    lines.addAll(table(shown, look));
    if (shown.size() < progress.tasks().size()) {
      lines.add(
          "and " + (progress.tasks().size() - shown.size()) + " tasks that are further along");
    }
    return lines;
  }

  private static List<String> table(List<WatchedTask> tasks, Look look) {
    Table table = new Table("TASK", "AGENT", "", "PHASE", "SINCE", "UPLOADED", "RATE");
    for (WatchedTask task : tasks) {
      table.row(
          task.name(),
          task.agent(),
          "[" + Words.bar(task.step(), LAST_STEP, TASK_BAR) + "]",
          task.shownPhase(),
          since(task),
          Words.bytes(task.bytes()),
          task.isDone() || task.rate().bytesPerSecond() == 0
              ? ""
              : Words.bytes(task.rate().bytesPerSecond()) + "/s");
    }
    return table.lines(look);
  }

  /** Renders the progress as one line, for a pipe or a file. */
  static String line(WatchedCheckpoint progress) {
    CheckpointInfo c = progress.checkpoint();
    String state = c.id() + " " + progress.state() + "  " + counts(progress);
    if (progress.hasEnded() || progress.tasks().isEmpty() || progress.tasks().get(0).isDone()) {
      return state;
    }
    WatchedTask first = progress.tasks().get(0);
    return state
        + "; slowest "
        + first.name()
        + (first.agent().isEmpty() ? "" : " on " + first.agent())
        + " "
        + first.phase()
        + " "
        + since(first)
        + (first.barriers() == null ? "" : ", " + awaits(first.barriers()))
        + (first.trouble().isEmpty() ? "" : ", tries again: " + first.trouble());
  }

  private static String awaits(WatchedCheckpoint.Barriers barriers) {
    return "awaits the barrier of "
        + barriers.awaited()
        + ", "
        + barriers.blocked()
        + " of "
        + barriers.channels()
        + " channels blocked";
  }

  /** Renders the outcome of a checkpoint that has ended. */
  static String end(String job, WatchedCheckpoint progress) {
    CheckpointInfo c = progress.checkpoint();
    String reason = c.reason();
    return "#"
        + c.id()
        + " of "
        + job
        + " "
        + progress.state()
        + " after "
        + Words.millis(c.durationMillis())
        + (reason.isEmpty()
            ? ": "
                + Words.bytes(c.uploadedBytes())
                + " uploaded, state "
                + Words.bytes(c.stateBytes())
            : ": " + reason);
  }

  private static String counts(WatchedCheckpoint progress) {
    CheckpointInfo c = progress.checkpoint();
    return c.acks()
        + "/"
        + c.taskCount()
        + " acked, "
        + c.local()
        + " local, "
        + Words.bytes(c.uploadedBytes())
        + (progress.bytesPerSecond() > 0
            ? ", " + Words.bytes(progress.bytesPerSecond()) + "/s"
            : "")
        + ", "
        + Words.millis(c.durationMillis());
  }

  private static String since(WatchedTask task) {
    if (task.isDone()) {
      return "took " + Words.millis(task.tookMillis());
    }
    return (task.startKnown() ? "" : "> ") + Words.span(task.phaseMillis());
  }
}
