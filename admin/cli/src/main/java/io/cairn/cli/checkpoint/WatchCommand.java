package io.cairn.cli.checkpoint;

import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.CheckpointName;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn checkpoint watch}, which shows the progress of a checkpoint until it
 * ends.
 */
@Command(
    name = "watch",
    description = {
      "Watch a checkpoint until it ends: each task's phase, agent and bytes.",
      "",
      "The slowest task comes first. A '>' before a duration means that the phase began"
          + " before the watch did. If standard output is not a terminal, the command prints a"
          + " line after each change; with -o json, each line is a JSON object. The watch"
          + " continues through a failover. The exit code is 0 if the checkpoint completed, and 1"
          + " if it was aborted."
    },
    footer = {
      "",
      "Examples:",
      "  cairn checkpoint watch word-count",
      "  cairn checkpoint watch word-count 13 > log"
    },
    mixinStandardHelpOptions = true)
final class WatchCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = CheckpointName.JOB_HELP)
  private String job = "";

  @Parameters(
      index = "1",
      paramLabel = "ID",
      arity = "0..1",
      description =
          "The checkpoint's id, or a savepoint's name (default: the checkpoint in progress, or"
              + " else the next).")
  private @Nullable String id;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to wait for the next checkpoint to begin (default ${DEFAULT-VALUE}).")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    CheckpointName name = CheckpointName.parse(job, id).located(admin);
    OptionalLong named = name.id(admin);
    CheckpointWatch watch = new CheckpointWatch(spec, admin, name.job());
    return watch.follow(named.isPresent() ? named.getAsLong() : watch.awaitOne(seconds));
  }
}
