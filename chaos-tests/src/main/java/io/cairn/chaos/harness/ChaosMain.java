package io.cairn.chaos.harness;

import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.faults.net.OwnNetwork;
import io.cairn.chaos.gray.GrayOptions;
import io.cairn.chaos.operations.OperationsRun;
import io.cairn.chaos.report.HtmlReport;
import io.cairn.chaos.report.JsonSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The main class of {@code bin/chaos}. It runs one chaos test, prints the verdicts and writes the
 * reports.
 */
public final class ChaosMain {
  private static final int BROKEN = 1;
  private static final int USAGE = 2;

  private ChaosMain() {}

  /** Exits with code 0 if all invariants held, 1 if one was violated, and 2 for a usage error. */
  public static void main(String[] args) throws Exception {
    if (List.of(args).contains("--help") || List.of(args).contains("-h")) {
      System.out.print(ChaosOptions.USAGE);
      return;
    }
    int code;
    try {
      List<String> arguments = List.of(args);
      if (ChaosOptions.namesGray(arguments)) {
        GrayOptions options = ChaosOptions.parseGray(arguments);
        code = OwnNetwork.isEntered() ? run(options) : GrayRun.launch(options);
      } else if (ChaosOptions.namesOperations(arguments)) {
        code = run(ChaosOptions.parseOperations(arguments));
      } else {
        code = run(ChaosOptions.parse(arguments));
      }
    } catch (IllegalArgumentException e) {
      System.err.println("chaos: " + e.getMessage());
      code = USAGE;
    }
    System.exit(code);
  }

  private static int run(ChaosOptions options) throws Exception {
    System.out.println(options.command());
    options.leftOut().forEach(each -> System.out.println("left out: " + each));
    ProgressLine line = new ProgressLine();
    Path root = Path.of(System.getProperty("cairn.home", "")).toAbsolutePath();
    ChaosResult result = new ChaosRun(options, root, line::show).execute();
    line.end();
    write(result);
    print(result.verdicts());
    System.out.println("faults hit: " + result.faultsHit());
    System.out.println("logs and histories: " + options.keep());
    System.out.printf(
        "%d violations in %d rounds, %d s%n",
        result.violations(), result.rounds().size(), result.millis() / 1_000);
    return result.violations() == 0 ? 0 : BROKEN;
  }

  private static int run(OperationsRun.Options options) throws Exception {
    System.out.println(options.command());
    long begun = System.nanoTime();
    ProgressLine line = new ProgressLine();
    OperationsRun.Result result = OperationsRun.execute(options, line::show);
    line.end();
    print(result.verdicts());
    System.out.println("commands accepted:");
    result.commands().forEach((kind, count) -> System.out.printf("  %-20s %s%n", kind, count));
    System.out.println("signals sent:");
    result.signals().forEach((kind, count) -> System.out.printf("  %-20s %d%n", kind, count));
    System.out.println("commands, logs and histories: " + options.keep());
    return conclude(result.verdicts(), result.rounds(), begun);
  }

  private static int run(GrayOptions options) throws Exception {
    System.out.println("bin/chaos " + String.join(" ", options.arguments()));
    long begun = System.nanoTime();
    GrayRun.Result result = new GrayRun(options, new ProgressLine()::show).execute();
    print(result.verdicts());
    result.table().forEach(System.out::println);
    System.out.println("logs and histories: " + options.keep());
    return conclude(result.verdicts(), result.rounds(), begun);
  }

  /** Prints the last line, and returns the exit code. */
  private static int conclude(List<Verdict> verdicts, int rounds, long begunNanos) {
    int violations = verdicts.stream().mapToInt(one -> one.violations().size()).sum();
    System.out.printf(
        "%d violations in %d rounds, %d s%n",
        violations, rounds, Duration.ofNanos(System.nanoTime() - begunNanos).toSeconds());
    return violations == 0 ? 0 : BROKEN;
  }

  /** Prints the first violation, if there is one, and then a line for each invariant. */
  private static void print(List<Verdict> verdicts) {
    String first = ChaosResult.first(verdicts);
    if (!first.isEmpty()) {
      System.out.println(first);
    }
    verdicts.forEach(
        verdict ->
            System.out.printf(
                "%s  %s (%d examined)%s%n",
                verdict.holds() ? "ok     " : "BROKEN ",
                verdict.invariant(),
                verdict.examined(),
                verdict.note().isEmpty() ? "" : ": " + verdict.note()));
  }

  private static void write(ChaosResult result) throws IOException {
    String json = JsonSummary.of(result);
    Files.writeString(result.options().keep().resolve("summary.json"), json);
    if (!result.options().json().isEmpty()) {
      Files.writeString(Path.of(result.options().json()), json);
    }
    String page = HtmlReport.of(result);
    Files.writeString(result.options().keep().resolve("report.html"), page);
    if (!result.options().report().isEmpty()) {
      Files.writeString(Path.of(result.options().report()), page);
    }
  }
}
