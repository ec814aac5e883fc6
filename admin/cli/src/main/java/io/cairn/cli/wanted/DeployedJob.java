package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.DefinitionInfo;
import io.cairn.admin.answer.JobInfo;
import java.util.Map;

/**
 * The newest job of a name, as the cluster reports it.
 *
 * @param settings the settings in force that a submission can have
 * @param inputEnded whether the job has read all its input, so that no job can continue from it
 */
public record DeployedJob(
    JobInfo job,
    JobVersion version,
    Map<String, Long> settings,
    boolean inputEnded,
    int keyGroups) {
  /** Completes a job's description with its definition and its settings. */
  public static DeployedJob read(AdminClient client, JobInfo job) throws InterruptedException {
    DefinitionInfo definition = client.job(job.id()).definition();
    return new DeployedJob(
        job,
        JobVersion.of(definition),
        client.job(job.id()).settings(1).numbers(),
        definition.inputEnded(),
        definition.keyGroups());
  }

  public boolean hasEnded() {
    return job.hasEnded();
  }
}
