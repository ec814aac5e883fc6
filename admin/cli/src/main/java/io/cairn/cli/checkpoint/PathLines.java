package io.cairn.cli.checkpoint;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Renders what a checkpoint has waited for, as the cluster has worked it out. This class has no
 * side effects.
 */
final class PathLines {
  private PathLines() {}

  /** Returns the line that names the longest step, or the step that the checkpoint lacks. */
  static Optional<String> blame(CheckpointInfo checkpoint) {
    CheckpointInfo.Step step = checkpoint.blamed();
    if (step == null) {
      return Optional.empty();
    }
    String what =
        step.what()
            + (step.agent() == null || step.agent().isEmpty() ? "" : ", on " + step.agent());
    if (checkpoint.hasSucceeded()) {
      return Optional.of(
          "slowest    "
              + what
              + ": "
              + Words.millis(step.millis())
              + " of "
              + Words.millis(checkpoint.totalMillis()));
    }
    return Optional.of((checkpoint.hasEnded() ? "lacked     " : "waits for  ") + what);
  }

  /** Returns the table of the critical path and an empty line, or nothing if there is no path. */
  static List<String> steps(CheckpointInfo checkpoint, Look look) {
    if (checkpoint.path().isEmpty()) {
      return List.of();
    }
    Table table = new Table("CRITICAL PATH", "TIME", "SHARE");
    for (CheckpointInfo.Step step : checkpoint.path()) {
      long percent = Math.round(100.0 * step.millis() / Math.max(1, checkpoint.totalMillis()));
      table.row(step.what(), Words.millis(step.millis()), percent + " %");
    }
    List<String> lines = new ArrayList<>(table.lines(look));
    lines.add("");
    return lines;
  }
}
