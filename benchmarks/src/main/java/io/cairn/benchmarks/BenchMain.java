package io.cairn.benchmarks;

import io.cairn.benchmarks.ageing.AgeingCommand;
import io.cairn.benchmarks.commands.CommandTimes;
import io.cairn.benchmarks.commit.CommitCommand;
import io.cairn.benchmarks.commit.GoalCommand;
import io.cairn.benchmarks.coordinator.CoordinatorBench;
import io.cairn.benchmarks.formats.FormatsCommand;
import io.cairn.benchmarks.kafka.KafkaCommand;
import io.cairn.benchmarks.nexmark.NexmarkCommand;
import io.cairn.benchmarks.runtime.RuntimeCommand;
import io.cairn.benchmarks.storage.StorageCommand;
import io.cairn.process.threads.CommonPool;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The main class of {@code bin/bench}. Each benchmark suite is a subcommand. */
@Command(
    name = "bench",
    description = {
      "Measures Cairn against the limits of this machine, in one run.",
      "Every suite prints the machine, its settings and its results.",
      ""
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "SUITE",
    subcommands = {
      CoordinatorBench.class,
      CommitCommand.class,
      GoalCommand.class,
      StorageCommand.class,
      RuntimeCommand.class,
      NexmarkCommand.class,
      CommandTimes.class,
      AgeingCommand.class,
      FormatsCommand.class,
      KafkaCommand.class
    })
public final class BenchMain implements Runnable {
  private BenchMain() {}

  /**
   * Runs one suite. The exit code is 0 if the suite finished its measurements, even if a result
   * missed its performance target. Only {@code ageing} is a test, which also fails if a value
   * grows.
   */
  public static void main(String[] args) {
    CommonPool.prepare();
    int code = commandLine().execute(args);
    System.out.flush();
    System.exit(code);
  }

  static CommandLine commandLine() {
    return new CommandLine(new BenchMain());
  }

  @Override
  public void run() {
    CommandLine.usage(this, System.err);
  }
}
