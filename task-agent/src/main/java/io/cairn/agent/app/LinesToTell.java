package io.cairn.agent.app;

import io.cairn.process.logging.JobLines;
import io.cairn.protocol.v1.JobLine;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks which log lines of jobs have not been sent to the leader yet. Only the agent's thread may
 * use this class.
 */
final class LinesToTell {
  private final JobLines lines;
  private long term;
  private long told;

  LinesToTell(JobLines lines) {
    this.lines = lines;
  }

  /**
   * Returns the lines since the last call. In a new term it returns all kept lines, because the new
   * leader has none.
   */
  List<JobLine> next(long ofTerm) {
    if (ofTerm != term) {
      term = ofTerm;
      told = 0;
    }
    List<JobLine> next = new ArrayList<>();
    for (JobLines.Line line : lines.after(told)) {
      next.add(
          JobLine.newBuilder()
              .setJobId(line.jobId())
              .setAtMillis(line.atMillis())
              .setTask(line.task())
              .setLevel(line.level().toString())
              .setText(line.text())
              .setLeftOut(told == 0 ? 0 : line.number() - told - 1)
              .build());
      told = line.number();
    }
    return next;
  }
}
