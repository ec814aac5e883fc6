package io.cairn.cli.inspection;

import io.cairn.admin.answer.ProfileInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.process.diagnostics.StackCounts;
import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job profile}, which shows where each operator spends its time. */
@Command(
    name = "profile",
    description = {
      "Sample a running job, and show where each operator spends its time.",
      "",
      "The shares are of the time of all the operator's tasks, including the time that they"
          + " wait. With -o wide, each method has its most frequent stack. The command needs the"
          + " role operator."
    },
    footer = {"", "Example:  cairn job profile word-count --seconds 10"},
    mixinStandardHelpOptions = true)
public final class JobProfileCommand implements Callable<Integer> {
  /** The number of methods that are listed for an operator. */
  private static final int MAX_ROWS = 6;

  /** What the states mean in which a task is outside its operator's code. */
  private static final Map<String, String> WAITS =
      Map.of(
          "IDLE",
          "for input",
          "BACKPRESSURED",
          "for a later operator (backpressure)",
          "CALLING",
          "for asynchronous calls");

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Parameters(paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "5",
      description = "How long to sample, from 1 to 30 (default ${DEFAULT-VALUE}).")
  private int seconds;

  /** A line of the output. Its frames are those of its most frequent stack. */
  private record Row(String verb, String where, long samples, List<String> frames) {
    static Row of(ProfileInfo.Stack stack) {
      String wait = WAITS.get(stack.state());
      if (wait != null) {
        return new Row("waits", wait, stack.samples(), List.of());
      }
      String verb =
          switch (stack.state()) {
            case "RUNNABLE" -> "runs";
            case "BLOCKED" -> "is blocked";
            default -> "waits";
          };
      return new Row(
          verb, "in " + StackCounts.methodOf(stack.frames()), stack.samples(), stack.frames());
    }

    Row plus(Row rarer) {
      return new Row(verb, where, samples + rarer.samples, frames);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    if (seconds < 1 || seconds > Diagnostic.MAX_SECONDS) {
      throw new CliException(
          ExitCode.USAGE,
          "--seconds should be from 1 to " + Diagnostic.MAX_SECONDS + ", but is " + seconds);
    }
    ProfileInfo profile = admin.askJob(job, client -> client.profile(seconds));
    admin.show(spec, profile, JobProfileCommand::lines);
    if (!profile.missing().isEmpty()) {
      AdminOptions.warn(
          spec,
          List.of(
              "no samples came from "
                  + String.join(", ", profile.missing())
                  + "; an agent needs running tasks and release 0.6.0, and takes at most two"
                  + " profiles at once"));
    }
    return profile.samples() > 0 ? ExitCode.OK : ExitCode.FAILED;
  }

  static List<String> lines(ProfileInfo profile, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(Words.count(profile.samples(), "sample") + " in " + profile.seconds() + " s");
    for (ProfileInfo.Operator operator : profile.operators()) {
      if (operator.taskSamples() > 0) {
        lines.add("");
        lines.add(VisibleText.of(operator.name()));
        lines.addAll(shares(operator, look));
      }
    }
    return lines;
  }

  private static List<String> shares(ProfileInfo.Operator operator, Look look) {
    Map<String, Row> rows = new LinkedHashMap<>();
    operator.stacks().stream()
        .map(Row::of)
        .forEach(row -> rows.merge(row.verb() + row.where(), row, Row::plus));
    List<Row> shown =
        rows.values().stream()
            .sorted(Comparator.comparingLong(Row::samples).reversed())
            .limit(MAX_ROWS)
            .toList();
    List<String> lines = new ArrayList<>();
    for (Row row : shown) {
      String where =
          look.wide()
              ? row.where()
              : row.where().replaceFirst("^in .*\\.([^.]+\\.[^.]+)$", "in $1");
      lines.add(share(row.samples(), operator, row.verb() + " " + where));
      for (int i = row.frames().size() - 1; look.wide() && i >= 0; i--) {
        lines.add("           at " + VisibleText.of(row.frames().get(i)));
      }
    }
    long rest = operator.samples() - shown.stream().mapToLong(Row::samples).sum();
    if (rest > 0) {
      lines.add(share(rest, operator, "is in other methods"));
    }
    long others = operator.taskSamples() - operator.samples();
    if (others > 0) {
      lines.add(share(others, operator, "leaves its thread to the rest of its chain"));
    }
    return lines;
  }

  private static String share(long samples, ProfileInfo.Operator of, String what) {
    long percent = Math.round(100.0 * samples / of.taskSamples());
    return "%5s %%  %s"
        .formatted(percent == 0 ? "<1" : Long.toString(percent), VisibleText.of(what));
  }
}
