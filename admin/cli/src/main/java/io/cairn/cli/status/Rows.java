package io.cairn.cli.status;

import io.cairn.cli.terminal.Look;

/**
 * How many of each fit on the screen, alarms first. Without a limit when wide.
 *
 * @param alarms of two lines each
 * @param wholeAlarms how many of the first ones take more lines instead of being cut off
 * @param agents a line each
 * @param jobs a line each
 */
record Rows(int alarms, int wholeAlarms, int agents, int jobs) {
  private static final int LEAST_ALARMS = 3;
  private static final int LEAST_AGENTS = 1;
  private static final int LEAST_JOBS = 2;
  private static final int MOST_ALARMS = 6;
  private static final int MOST_AGENTS = 6;

  /** Headings, blank lines, "and 12 more", and the prompt that follows. */
  private static final int FRAME = 11;

  static Rows of(Picture picture, Look look) {
    if (look.wide()) {
      return new Rows(Integer.MAX_VALUE, 0, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }
    int members = Math.max(picture.members().size(), picture.cluster().path("members").size());
    int left = look.rows() - FRAME - members - picture.problems().size();
    int alarms = Math.min(picture.alarms().size(), LEAST_ALARMS);
    int agents = Math.min(picture.cluster().path("agents").size(), LEAST_AGENTS);
    int jobs = Math.min(picture.jobs().size(), LEAST_JOBS);
    left -= 2 * alarms + agents + jobs;
    int whole = 0;
    while (whole < alarms) {
      int more = AlarmLines.moreLines(picture.alarms().get(whole), look);
      if (whole > 0 && more > Math.max(0, left)) {
        break;
      }
      left -= more;
      whole++;
    }
    while (left < 0 && alarms > Math.max(1, whole)) { // the cause of the worst is worth more
      alarms--;
      left += 2;
    }
    int moreAlarms = between(left / 2, Math.min(picture.alarms().size(), MOST_ALARMS) - alarms);
    left -= 2 * moreAlarms;
    int moreAgents =
        between(left / 2, Math.min(picture.cluster().path("agents").size(), MOST_AGENTS) - agents);
    left -= moreAgents;
    int moreJobs =
        between(left, Math.min(picture.jobs().size(), PictureReader.MAX_DETAILED) - jobs);
    return new Rows(alarms + moreAlarms, whole, agents + moreAgents, jobs + moreJobs);
  }

  private static int between(int wanted, int most) {
    return Math.max(0, Math.min(wanted, most));
  }
}
