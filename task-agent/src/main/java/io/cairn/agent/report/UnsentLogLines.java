package io.cairn.agent.report;

import io.cairn.process.logging.JobLines;
import io.cairn.protocol.v1.JobLine;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks which log lines of jobs have not been sent to the leader yet. Only the agent's decision
 * thread may use this class.
 */
public final class UnsentLogLines {
  private final JobLines lines;
  private long term;
  private long sent;

  public UnsentLogLines(JobLines lines) {
    this.lines = lines;
  }

  /**
   * Returns the lines that were logged since the last call. In a new Raft term it returns all lines
   * that the agent still holds, because the new leader has none of them.
   */
  public List<JobLine> next(long ofTerm) {
    if (ofTerm != term) {
      term = ofTerm;
      sent = 0;
    }
    List<JobLine> next = new ArrayList<>();
    for (JobLines.Line line : lines.after(sent)) {
      next.add(
          JobLine.newBuilder()
              .setJobId(line.jobId())
              .setAtMillis(line.atMillis())
              .setTask(line.task())
              .setLevel(line.level().toString())
              .setLogger(line.logger())
              .setText(line.text())
              .addAllPublicRanges(line.publicRanges())
              .setLeftOut(sent == 0 ? 0 : line.number() - sent - 1)
              .build());
      sent = line.number();
    }
    return next;
  }
}
