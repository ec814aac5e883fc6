package io.cairn.cli.changes;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Tells the user beforehand that a move makes jobs without checkpoints begin again. */
public final class StateLoss {
  private StateLoss() {}

  /**
   * Warns of each running job that would lose its state. A person at a terminal must agree. A
   * script goes on, because an agent that is being shut down would take that state with it anyway.
   *
   * @param move what the command is about to do, such as "the rescale"
   */
  public static void announce(
      CommandSpec spec, Confirmation confirmation, String move, List<JobInfo> jobs) {
    List<String> warnings =
        jobs.stream().filter(StateLoss::threatens).map(job -> warning(job, move)).toList();
    AdminOptions.warn(spec, warnings);
    if (!warnings.isEmpty() && confirmation.canAsk()) {
      confirmation.require(spec, "Go on, and lose that state?");
    }
  }

  /** Returns the warning for one job. */
  static String warning(JobInfo job, String move) {
    return ("%s takes no checkpoints, so it begins again without its state after %s; a job that"
            + " has continued from 'cairn job stop %1$s --savepoint NAME' keeps its state")
        .formatted(job.name(), move);
  }

  /** Returns the jobs with tasks on an agent that would lose their state if they were moved. */
  public static List<JobInfo> on(AdminClient client, String agent) throws InterruptedException {
    List<JobInfo> found = new ArrayList<>();
    for (JobInfo job : client.jobs()) {
      if (threatens(job)
          && client.job(job.id()).info().placement().stream()
              .anyMatch(task -> task.agent().equals(agent))) {
        found.add(job);
      }
    }
    return found;
  }

  private static boolean threatens(JobInfo job) {
    return job.beginsAgain() && job.state().equals("RUNNING");
  }
}
