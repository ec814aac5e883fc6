package io.cairn.cli.status;

import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Look;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders the alarms of {@code cairn status}. An alarm's first line names what is affected, such as
 * a job, and gives the problem and its cause. The second line says when the problem began and what
 * to do next. On a terminal, both lines are wrapped. With {@code -o wide}, the details of the cause
 * follow. This class has no side effects.
 */
final class AlarmLines {
  private static final String INDENT = "   ";

  private AlarmLines() {}

  /**
   * Renders any problems that occurred while the status was read, followed by the alarms.
   *
   * @param shown the maximum number of alarms to render
   */
  static List<String> of(ClusterStatus status, int shown, Look look) {
    List<String> lines = new ArrayList<>(problems(status, look));
    List<ReportedAlarm> alarms = status.alarms();
    if (alarms.isEmpty()) {
      lines.add(look.paint(Colours.GREEN, "Nothing needs attention."));
    }
    alarms.stream().limit(shown).forEach(alarm -> lines.addAll(of(alarm, look)));
    if (shown < alarms.size()) {
      lines.add(INDENT + "and " + (alarms.size() - shown) + " more: cairn status -o wide");
    }
    return lines;
  }

  /** Renders the reasons why the status is incomplete or may be out of date. */
  static List<String> problems(ClusterStatus status, Look look) {
    List<String> lines = new ArrayList<>();
    for (String problem : status.problems()) {
      lines.addAll(look.wrap(look.paint(Colours.YELLOW, " ? ") + problem));
    }
    return lines;
  }

  /** Renders one alarm. */
  static List<String> of(ReportedAlarm alarm, Look look) {
    String mark =
        alarm.isCritical() ? look.paint(Colours.RED, "!! ") : look.paint(Colours.YELLOW, " ! ");
    List<String> lines = new ArrayList<>(look.wrap(mark + alarm.subject() + ": " + alarm.what()));
    List<String> second = new ArrayList<>();
    if (alarm.since() > 0) {
      second.add("since " + look.since(alarm.since()));
    }
    if (!alarm.next().isEmpty()) {
      second.add(alarm.next());
    }
    if (!second.isEmpty()) {
      lines.addAll(look.wrap(INDENT + String.join("; ", second)));
    }
    if (look.wide()) {
      alarm.detail().lines().forEach(detail -> lines.add(INDENT + detail));
    }
    return lines;
  }
}
