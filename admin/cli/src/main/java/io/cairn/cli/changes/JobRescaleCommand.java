package io.cairn.cli.changes;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.client.WaitOption;
import io.cairn.cli.inspection.JobShowCommand;
import io.cairn.cli.wanted.Deployments;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job rescale}, which changes the parallelism of a running job. */
@Command(
    name = "rescale",
    description = {
      "Change the parallelism of a job.",
      "",
      "A job with large state keeps running while agents copy the state that they will need."
          + " The command shows that progress, and does not time out while it advances."
          + " Until the copying ends, another rescale replaces this one, and a rescale to the"
          + " present parallelism withdraws it.",
      "",
      "Then the sources stop, a checkpoint is taken, and the job continues from exactly that"
          + " point. If a task cannot start, the job returns to its old parallelism, and 'job"
          + " show' says why. A later 'job submit' takes the parallelism from the job's code and"
          + " arguments again."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job rescale word-count --parallelism 4",
      "  cairn job rescale word-count --operator counts=8 --operator results=8"
    },
    mixinStandardHelpOptions = true)
public final class JobRescaleCommand implements Callable<Integer> {

  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private WaitOption wait = new WaitOption();
  @Mixin private Confirmation confirmation = new Confirmation();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Option(
      names = "--parallelism",
      paramLabel = "N",
      description =
          "The parallelism of all operators, except those named with --operator and those"
              + " whose parallelism is fixed in the job's code.")
  private @Nullable Integer parallelism;

  @Option(
      names = "--operator",
      paramLabel = "OPERATOR=N",
      description = "The parallelism of one operator; may be repeated.")
  private Map<String, Integer> operators = new TreeMap<>();

  @Option(
      names = "--no-wait",
      description = "Return once the request is accepted, without waiting for the rescale.")
  private boolean noWait;

  @Override
  public Integer call() throws InterruptedException {
    if (parallelism == null && operators.isEmpty()) {
      throw new CliException(ExitCode.USAGE, "give --parallelism N, or --operator OPERATOR=N");
    }
    OptionalInt others = parallelism == null ? OptionalInt.empty() : OptionalInt.of(parallelism);
    JobInfo before = admin.askJob(job, JobClient::info);
    StateLoss.announce(spec, confirmation, "the rescale", List.of(before));
    Accepted answer = admin.askJob(job, client -> client.rescale(others, operators));
    if (noWait) {
      admin.show(spec, answer, a -> List.of("told " + job + " to rescale"));
      return ExitCode.OK;
    }
    Optional<String> failure =
        admin.ask(
            client ->
                new ChangeWatch(
                        client.retryingFor(Deployments.PATIENCE),
                        wait.seconds(),
                        CopyWatch.standardError(spec))
                    .rescaled(before, answer.operationId()));
    admin.show(
        spec,
        admin.askJob(job, JobClient::info),
        done ->
            Stream.concat(
                    Stream.of(JobShowCommand.summary(done)),
                    failure.map("reason: "::concat).stream())
                .toList());
    return failure.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }
}
