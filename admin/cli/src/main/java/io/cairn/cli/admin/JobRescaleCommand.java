package io.cairn.cli.admin;

import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MoveInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.client.WaitOption;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.Callable;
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
final class JobRescaleCommand implements Callable<Integer> {
  private static final long POLL_MILLIS = 200;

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
    if (!isAsWanted(before.operators())) {
      StateLoss.announce(spec, confirmation, "the rescale", List.of(before));
    }
    Accepted answer = admin.askJob(job, client -> client.rescale(others, operators));
    if (noWait) {
      admin.show(spec, answer, a -> List.of("told " + job + " to rescale"));
      return ExitCode.OK;
    }
    JobInfo done = admin.askJob(job, this::await);
    boolean asWanted = isAsWanted(done.operators());
    admin.show(spec, done, a -> lines(a, asWanted));
    return asWanted ? ExitCode.OK : ExitCode.FAILED;
  }

  private static List<String> lines(JobInfo job, boolean asWanted) {
    List<String> lines = new ArrayList<>(List.of(JobShowCommand.summary(job)));
    if (!asWanted) {
      lines.add("reason: " + job.reason());
    }
    return lines;
  }

  private boolean isAsWanted(List<GraphInfo.Operator> all) {
    for (GraphInfo.Operator operator : all) {
      int now = operator.parallelism();
      int others = parallelism == null || operator.fixed() ? now : parallelism;
      if (now != operators.getOrDefault(operator.id(), others)) {
        return false;
      }
    }
    return true;
  }

  private JobInfo await(JobClient client) throws InterruptedException {
    CopyWatch watch =
        new CopyWatch(wait.seconds(), System::nanoTime, CopyWatch.standardError(spec));
    while (true) {
      JobInfo now = client.info();
      String state = now.state();
      boolean moving = state.equals("RESTARTING") || state.equals("DEPLOYING");
      if (now.rescale() == null && !moving) {
        return now;
      }
      MoveInfo move = now.move();
      String copying = move == null ? "" : CopyLines.move(move);
      if (watch.isOverdue(move == null ? 0 : move.missingBytes())) {
        throw new AdminException(
            job
                + " has not finished rescaling after "
                + wait.seconds()
                + " s without progress; its state is "
                + state
                + (copying.isEmpty() ? "" : "; " + copying)
                + "; the rescale continues, see 'cairn job show "
                + job
                + "'");
      }
      if (!copying.isEmpty()) {
        watch.show(copying);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
