package io.cairn.cli.inspection;

import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MoveInfo;
import io.cairn.admin.answer.StandbyInfo;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Renders the fields {@code standby} and {@code move} of a job. The page docs/internals/words.md
 * defines standbys and moves. This class has no side effects.
 */
public final class CopyLines {
  /**
   * The most target agents that a line names. With more targets, the line says "several agents".
   */
  private static final int MAX_NAMED = 3;

  private CopyLines() {}

  /** Returns a line about the job's move, if any, and a line about its standbys, if any. */
  static List<String> of(JobInfo job) {
    List<String> lines = new ArrayList<>();
    if (job.move() != null) {
      lines.add("move: " + move(job.move()));
    }
    if (job.standby() != null) {
      lines.add("standbys: " + standbys(job.standby(), job.state()));
    }
    return lines;
  }

  /** Returns a text such as {@code copying state to a2: 700 B of 1000 B (70 %)}. */
  public static String move(MoveInfo move) {
    if (!move.fits()) {
      return "waits for free slots";
    }
    long total = move.totalBytes();
    if (total == 0) {
      return "has no state to copy";
    }
    long copied = total - move.missingBytes();
    List<String> targets = move.targets();
    String trouble = move.trouble();
    return "copying state to "
        + (targets.size() > MAX_NAMED ? "several agents" : String.join(", ", targets))
        + ": "
        + Words.bytes(copied)
        + " of "
        + Words.bytes(total)
        + " ("
        + 100 * copied / total
        + " %)"
        + (trouble.isEmpty() ? "" : "; " + trouble);
  }

  /** Returns a text such as {@code 3 of 4 in step, 1 copying; 1.5 GiB to copy}. */
  public static String standbys(StandbyInfo standby, String state) {
    if (!standby.known()) {

      return state.equals("RUNNING")
          ? "not known at the moment"
          : "not known while the job is " + state;
    }
    StandbyInfo.Counts counts = standby.counts();
    StringBuilder text = new StringBuilder();
    text.append(counts.inStep()).append(" of ").append(standby.counts().chains());
    text.append(" in step");
    text.append(count(counts.copying(), "copying"))
        .append(count(counts.behind(), "behind"))
        .append(count(counts.missing(), "missing"));
    long missing = standby.missingBytes();
    if (missing > 0 && !standby.inStep()) {
      text.append("; ").append(Words.bytes(missing)).append(" to copy");
    }
    // The standbys that cannot copy are listed first.
    StandbyInfo.Chain worst = standby.tasks().isEmpty() ? null : standby.tasks().get(0);
    if (worst != null && !worst.trouble().isEmpty()) {
      text.append("; agent ").append(worst.agent());
      text.append(" cannot copy: ").append(worst.trouble());
    }
    return text.toString();
  }

  private static String count(int chains, String state) {
    return chains > 0 ? ", " + chains + " " + state : "";
  }

  /** Returns a table with the standby of each operator chain, or nothing if none is known. */
  static List<String> table(StandbyInfo standby, Look look) {
    List<StandbyInfo.Chain> listed = standby.tasks();
    if (listed.isEmpty()) {
      return List.of();
    }
    Table table = new Table("CHAIN", "AGENT", "STANDBY", "ZONE", "COPY", "BEHIND", "TO COPY");
    for (StandbyInfo.Chain chain : listed) {
      long behind = chain.behindMillis();
      long missing = chain.missingBytes();
      table.row(
          chain.task(),
          chain.owner(),
          Objects.requireNonNullElse(chain.agent(), ""),
          chain.sameZone() ? "same" : chain.zone(),
          chain.state().toLowerCase(Locale.ROOT).replace('_', ' '),
          behind == 0 ? "" : Words.millis(behind),
          missing == 0 ? "" : Words.bytes(missing));
    }
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(table.lines(look));
    if (standby.counts().chains() > listed.size()) {
      lines.add("and " + Words.count(standby.counts().chains() - listed.size(), "more chain"));
    }
    return lines;
  }
}
