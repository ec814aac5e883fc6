package io.cairn.cli.changes;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.client.PoolName;
import io.cairn.cli.wanted.Deployments;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job move}, which moves a job to another pool. */
@Command(
    name = "move",
    description = {
      "Move a job to another pool of agents.",
      "",
      "A running job relocates as in a drain, and processes no record twice. It is refused"
          + " if the pool lacks the slots. The exit code is 1 unless the job then runs."
    },
    footer = {"", "Example:  cairn job move word-count reports"},
    mixinStandardHelpOptions = true)
public final class JobMoveCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private Confirmation confirmation = new Confirmation();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Parameters(
      index = "1",
      paramLabel = "POOL",
      converter = PoolName.class,
      description = "The job's new pool.")
  private String pool = "";

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "300",
      description = "How long a move may make no progress (default ${DEFAULT-VALUE}).")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    JobInfo before = admin.askJob(job, JobClient::info);
    if (!Pools.checked(before.pool()).equals(pool)) {
      StateLoss.announce(spec, confirmation, "the move", List.of(before));
    }
    admin.ask(client -> client.job(before.id()).moveToPool(pool));
    JobInfo moved =
        admin.ask(
            client ->
                new ChangeWatch(
                        client.retryingFor(Deployments.PATIENCE),
                        seconds,
                        CopyWatch.standardError(spec))
                    .moved(before.id()));
    admin.show(spec, moved, shown -> List.of(outcome(moved)));
    return moved.state().equals("RUNNING") || moved.state().equals("FINISHED")
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  /** Says where a job is after its move. */
  static String outcome(JobInfo job) {
    String why =
        job.waitsFor() != null ? job.waitsFor() : job.state().equals("RUNNING") ? "" : job.reason();
    return "%s is %s in the pool %s%s"
        .formatted(
            job.name(), job.state(), Pools.checked(job.pool()), why.isEmpty() ? "" : ": " + why);
  }
}
