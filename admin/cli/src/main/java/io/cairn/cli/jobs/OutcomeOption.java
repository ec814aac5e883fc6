package io.cairn.cli.jobs;

import io.cairn.admin.answer.OperationInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.WaitOption;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The option {@code --wait} of a command that begins an operation. */
final class OutcomeOption {
  @Option(
      names = "--wait",
      description = "Wait for the outcome. The exit code is 1 unless it is a success.")
  private boolean wanted;

  @Mixin private WaitOption bound = new WaitOption();

  /** Shows the answer to a command or, if the user waits, the outcome. Returns the exit code. */
  int show(
      AdminOptions admin, CommandSpec spec, Object answer, long operation, List<String> accepted)
      throws InterruptedException {
    if (!wanted) {
      admin.show(spec, answer, same -> accepted);
      return ExitCode.OK;
    }
    if (operation == 0) {
      throw new CliException(
          ExitCode.FAILED,
          "the command was accepted, but a cluster below format level 16 reports no outcome; see"
              + " 'cairn job show'");
    }
    return show(admin, spec, operation);
  }

  /** Shows an operation, after waiting for its outcome if the user wants that. */
  int show(AdminOptions admin, CommandSpec spec, long id) throws InterruptedException {
    Duration limit = Duration.ofSeconds(wanted ? bound.seconds() : 0);
    OperationInfo operation = admin.ask(client -> client.operations().await(id, limit));
    admin.show(spec, operation, same -> List.of(OperationCommand.line(operation)));
    if (wanted && operation.pending()) {
      throw new CliException(
          ExitCode.FAILED,
          "no outcome after %d s; the cluster goes on, see 'cairn operation show %d --wait'"
              .formatted(bound.seconds(), id));
    }
    return wanted && !operation.succeeded() ? ExitCode.FAILED : ExitCode.OK;
  }
}
