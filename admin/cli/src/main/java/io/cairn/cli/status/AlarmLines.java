package io.cairn.cli.status;

import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * Alarms in two lines each: who, what and why; then since when, and the next step. The worst alarm,
 * and others while the screen has room, take more lines instead of being cut off. All that is known
 * of the cause follows only when wide. Pure.
 */
final class AlarmLines {
  /** Of a name: a third of a narrow line. */
  private static final int LONGEST_NAME = 28;

  /** Enough at 80 columns for a name, a server's address and the longest cause. */
  private static final int MOST_CAUSE_LINES = 5;

  private static final String INDENT = "   ";

  private AlarmLines() {}

  static List<String> of(Picture picture, Rows rows, Look look) {
    int most = rows.alarms();
    List<String> lines = new ArrayList<>();
    for (String problem : picture.problems()) {
      lines.add(look.cut(look.paint(Colours.YELLOW, " ? ") + problem));
    }
    List<ReportedAlarm> alarms = picture.alarms();
    if (alarms.isEmpty()) {
      lines.add(look.paint(Colours.GREEN, "Nothing needs attention."));
    }
    for (int i = 0; i < Math.min(most, alarms.size()); i++) {
      lines.addAll(of(alarms.get(i), i < rows.wholeAlarms(), look));
    }
    if (most < alarms.size()) {
      lines.add("   and " + (alarms.size() - most) + " more: cairn status -o wide");
    }
    return lines;
  }

  /** How many lines an alarm needs beyond its two if nothing of it is to be cut off. */
  static int moreLines(ReportedAlarm alarm, Look look) {
    return Math.max(0, of(alarm, true, look).size() - of(alarm, false, look).size());
  }

  private static List<String> of(ReportedAlarm alarm, boolean whole, Look look) {
    String mark =
        alarm.isCritical() ? look.paint(Colours.RED, "!! ") : look.paint(Colours.YELLOW, " ! ");
    String who = name(alarm.subject(), look) + ": ";
    if (!whole && !look.wide() && alarm.isAboutServer()) {
      return List.of(look.cut(mark + who + alarm.headline()), look.cut(INDENT + alarm.why()));
    }
    int width = look.columns() - INDENT.length();
    List<String> lines = new ArrayList<>();
    if (whole && !look.wide()) {
      List<String> wrapped = Words.wrap(who + alarm.what(), width);
      for (String line : wrapped.subList(0, Math.min(wrapped.size(), MOST_CAUSE_LINES))) {
        lines.add((lines.isEmpty() ? mark : INDENT) + line);
      }
    } else {
      lines.add(look.cut(mark + who + alarm.what()));
    }
    String since = alarm.since() > 0 ? "since " + look.since(alarm.since()) : "";
    String then = since.isEmpty() || alarm.next().isEmpty() ? since : since + "; ";
    if (whole && !look.wide() && !since.isEmpty() && (then + alarm.next()).length() > width) {
      lines.add(look.cut(INDENT + since));
      Words.wrap(alarm.next(), width).forEach(line -> lines.add(INDENT + line));
    } else if (!since.isEmpty() || !alarm.next().isEmpty()) {
      lines.add(look.cut(INDENT + then + alarm.next()));
    }
    if (look.wide() && !alarm.detail().isEmpty()) {
      for (String detail : alarm.detail().split("\n", -1)) {
        Words.wrap(detail, look.columns() - 3).forEach(line -> lines.add("   " + line));
      }
    }
    return lines;
  }

  /** A long name keeps both ends, by which people tell it from others. */
  private static String name(String name, Look look) {
    if (look.wide() || name.length() <= LONGEST_NAME) {
      return name;
    }
    int half = (LONGEST_NAME - 1) / 2;
    return name.substring(0, half) + "…" + name.substring(name.length() - half);
  }
}
