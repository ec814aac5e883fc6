package io.cairn.cli.status;

import io.cairn.cli.terminal.Look;
import java.util.List;

/**
 * Decides how many alarms, agents and jobs {@code cairn status} lists, so that the output fits on
 * one screen. Alarms take priority over agents and jobs. An alarm is shown completely or not at
 * all, and the most severe alarm is always shown. With {@code -o wide} there is no limit.
 */
record Rows(int alarms, int agents, int jobs) {
  private static final int MIN_AGENTS = 1;
  private static final int MIN_JOBS = 2;
  private static final int MAX_ALARMS = 6;
  private static final int MAX_AGENTS = 6;

  /**
   * If the output goes to a pipe, up to this many alarms are listed even if they would not fit on a
   * screen.
   */
  private static final int MIN_ALARMS_IN_PIPE = 3;

  /**
   * The number of screen rows that are reserved for headings, blank lines, notes such as "and 12
   * more", and the shell's prompt.
   */
  private static final int FRAME = 11;

  static Rows of(ClusterStatus status, Look look) {
    if (look.wide()) {
      return new Rows(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }
    int members = Math.max(status.members().size(), status.cluster().members().size());
    int allAgents = status.cluster().agents().size();
    int agents = Math.min(allAgents, MIN_AGENTS);
    int jobs = Math.min(status.jobs().size(), MIN_JOBS);
    int free =
        look.rows() - FRAME - members - agents - jobs - AlarmLines.problems(status, look).size();
    List<ReportedAlarm> all = status.alarms();
    int minAlarms = look.terminal() ? 1 : MIN_ALARMS_IN_PIPE;
    int alarms = 0;
    while (alarms < Math.min(all.size(), MAX_ALARMS)) {
      int height = AlarmLines.of(all.get(alarms), look).size();
      if (alarms >= minAlarms && height > free) {
        break;
      }
      free -= height;
      alarms++;
    }
    int moreAgents = clamp(free / 2, Math.min(allAgents, MAX_AGENTS) - agents);
    int moreJobs =
        clamp(free - moreAgents, Math.min(status.jobs().size(), StatusReader.MAX_DETAILED) - jobs);
    return new Rows(alarms, agents + moreAgents, jobs + moreJobs);
  }

  private static int clamp(int wanted, int max) {
    return Math.max(0, Math.min(wanted, max));
  }
}
