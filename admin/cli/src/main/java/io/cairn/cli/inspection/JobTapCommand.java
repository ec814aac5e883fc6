package io.cairn.cli.inspection;

import io.cairn.admin.AdminException;
import io.cairn.admin.TapOptions;
import io.cairn.admin.answer.TapPage;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Words;
import io.cairn.coordinator.inspection.TapRequest;
import io.cairn.process.ExitCode;
import io.cairn.process.threads.Daemons;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn job tap}, which prints a sample of an operator's records. Only records go
 * to standard output, so that it can be piped.
 */
@Command(
    name = "tap",
    description = {
      "Show a sample of the records that an operator emits.",
      "",
      "For a sink, the command shows what it receives. It needs the role admin. With -o json, each"
          + " record is one line."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job tap word-count counts",
      "  cairn job tap word-count counts --instance 0 --rate 50 --for 2m",
      "  cairn job tap word-count counts --limit 5 -o json"
    },
    mixinStandardHelpOptions = true)
public final class JobTapCommand implements Callable<Integer> {
  private static final Pattern TIME = Pattern.compile("([0-9]{1,6})([sm]?)");

  @Mixin private AdminOptions admin = new AdminOptions();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Parameters(index = "1", paramLabel = "OPERATOR", description = "The operator's id.")
  private String operator = "";

  @Option(
      names = "--instance",
      paramLabel = "N",
      description = "Tap only this task of the operator, counted from 0.")
  private @Nullable Integer instance;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "The most records per second, up to 100 (default: the cluster's).")
  private @Nullable Integer rate;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      description = "End after this time, up to 10m (default: the cluster's).")
  private @Nullable String time;

  @Option(names = "--limit", paramLabel = "N", description = "End after this many records.")
  private @Nullable Integer limit;

  @Override
  public Integer call() throws InterruptedException {
    TapOptions options = options();
    String tapped = AdminOptions.segment("operator", operator);
    TapReader tap = new TapReader(admin.client(), AdminOptions.job(job), tapped, options);
    Thread interrupted = Daemons.of("tap-close", tap::close);
    Runtime.getRuntime().addShutdownHook(interrupted);
    try {
      return print(tap);
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    } finally {
      tap.close();
      try {
        Runtime.getRuntime().removeShutdownHook(interrupted);
      } catch (IllegalStateException e) {
        // The process is ending already.
      }
    }
  }

  private int print(TapReader tap) throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    TapLines lines = new TapLines(operator, admin.output().format(), admin::json);
    while (!out.checkError()) { // The reader of a pipe may have gone.
      TapPage page = tap.next();
      for (TapPage.Entry entry : page.entries()) {
        if (entry.notice() != null) {
          err.println(entry.notice());
          err.flush();
        } else {
          lines.print(out, entry);
        }
      }
      String reason = Objects.requireNonNullElse(page.reason(), "");
      if ("FAILED".equals(page.ended())) {
        throw new CliException(ExitCode.FAILED, reason);
      }
      if (page.ended() != null) {
        err.println(Words.count(tap.records(), "record") + "; " + reason);
        err.flush();
        break;
      }
    }
    return ExitCode.OK;
  }

  private TapOptions options() {
    return new TapOptions(
        instance,
        rate == null ? null : within("--rate", rate, TapRequest.MAX_RATE),
        time == null ? null : millis(time),
        limit == null ? null : within("--limit", limit, TapRequest.MAX_LIMIT));
  }

  private static long millis(String time) {
    Matcher typed = TIME.matcher(time);
    long seconds =
        typed.matches() ? Long.parseLong(typed.group(1)) * (time.endsWith("m") ? 60 : 1) : 0;
    if (seconds < 1 || seconds * 1_000 > TapRequest.MAX_MILLIS) {
      throw new CliException(
          ExitCode.USAGE, "--for should be a time from 1s to 10m, but is '" + time + "'");
    }
    return seconds * 1_000;
  }

  private static int within(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw new CliException(
          ExitCode.USAGE, option + " should be from 1 to " + most + ", but is " + value);
    }
    return value;
  }
}
