package io.cairn.cli.inspection;

import io.cairn.admin.answer.FailureInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Words;
import io.cairn.process.text.OperatorNames;
import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Renders a job's failures for {@code cairn job show}. This class has no side effects. */
final class FailureLines {
  /** Without {@code -o wide}, so many frames of each exception of the newest failure are shown. */
  private static final int FRAMES = 6;

  private static final String INDENT = "  ";

  /** Matches a frame, and captures it without its package, as {@code Job.run(Job.java:7)}. */
  private static final Pattern PACKAGE = Pattern.compile("^at (?:[^.(]+\\.)*([^.(]+\\.[^.(]+\\()");

  private FailureLines() {}

  /** Returns the line that warns of a restart loop, if the job is in one. */
  static List<String> loop(JobInfo job, Look look) {
    FailureInfo.Failing failing = job.failing();
    if (failing == null || !failing.restartLoop()) {
      return List.of();
    }
    String who = who(job, failing.operator());
    return List.of(
        look.paint(Colours.RED, "!! restart loop")
            + ": %s keeps failing; %s so far"
                .formatted(who, Words.count(job.restarts(), "restart")));
  }

  /** Returns whether the job is failing, and this task's operator has caused its last failure. */
  static boolean isFailing(JobInfo job, JobInfo.Task task) {
    return job.failing() != null && job.failing().operator().equals(task.operator());
  }

  /** Returns the history, beginning with an empty line, or nothing if the job has not failed. */
  static List<String> history(JobInfo job, Look look) {
    List<String> lines = new ArrayList<>();
    boolean shortened = false;
    for (FailureInfo failure : job.failures()) {
      boolean newest = lines.isEmpty();
      lines.add("");
      lines.add(heading(job, failure, look));
      int times = look.wide() ? Integer.MAX_VALUE : newest ? 3 : 1;
      failure.occurrences().stream().limit(times).forEach(one -> lines.add(occurrence(one, look)));
      if (failure.stackTrace().isEmpty()) {
        lines.add(INDENT + failure.reason());
      }
      shortened |=
          trace(failure, look.wide() ? Integer.MAX_VALUE : newest ? FRAMES : 1, look, lines);
    }
    if (shortened) {
      lines.add("");
      lines.add("whole stack traces: cairn job show " + job.name() + " -o wide");
    }
    return lines;
  }

  private static String who(JobInfo job, String operator) {
    Map<String, String> descriptions = new HashMap<>();
    job.operators().forEach(one -> descriptions.put(one.id(), one.description()));
    return operator.isEmpty() ? "the job" : OperatorNames.of(descriptions).in(operator);
  }

  private static String heading(JobInfo job, FailureInfo failure, Look look) {
    String who = who(job, failure.operator());
    return failure.count() == 1
        ? who + " failed once:"
        : "%s failed %s, first %s:"
            .formatted(who, Words.count(failure.count(), "time"), look.ago(failure.firstAt()));
  }

  private static String occurrence(FailureInfo.Occurrence one, Look look) {
    String where = one.task().isEmpty() ? "" : one.task() + " on " + one.agent() + ", ";
    return INDENT + look.since(one.at()) + "  " + where + "attempt " + one.attempt();
  }

  /** Adds the first frames of each exception, and returns whether any were left out. */
  private static boolean trace(FailureInfo failure, int frames, Look look, List<String> lines) {
    boolean shortened = false;
    int shown = 0;
    for (String line : failure.stackTrace().lines().toList()) {
      if (!line.startsWith("\t")) {
        shown = 0;
        lines.add(INDENT + VisibleText.of(line));
      } else if (shown++ < frames) {
        String frame = VisibleText.of(line.strip());
        lines.add(
            INDENT + INDENT + (look.wide() ? frame : PACKAGE.matcher(frame).replaceFirst("at $1")));
      } else {
        shortened = true;
      }
    }
    return shortened;
  }
}
