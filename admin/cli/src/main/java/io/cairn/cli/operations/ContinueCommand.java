package io.cairn.cli.operations;

import io.cairn.admin.AdminClient;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn cluster continue}, the last step after coordinators were restored. */
@Command(
    name = "continue",
    description = {
      "Continue the jobs after the coordinators were restored from a backup.",
      "",
      "A cluster whose log is an old copy holds all jobs. This command lets each continue from its"
          + " newest checkpoint in the blob store. That includes jobs that have ended since the"
          + " backup, so look at 'cairn job list' and cancel those first."
    },
    footer = {"", "Example:  cairn cluster continue"},
    mixinStandardHelpOptions = true)
final class ContinueCommand implements Callable<Integer> {

  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    admin.show(
        spec,
        admin.ask(AdminClient::continueJobs),
        answer -> List.of("the jobs continue from their newest checkpoints"));
    return ExitCode.OK;
  }
}
