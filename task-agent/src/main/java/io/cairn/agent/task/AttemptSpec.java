package io.cairn.agent.task;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import java.util.List;
import java.util.Map;

/**
 * Describes one attempt of a job: everything that an agent needs to know to run the job's tasks.
 *
 * @param clusterId the id of the cluster that runs the job; a local run without a cluster has an id
 *     of its own
 * @param restoredCheckpoint the checkpoint from which the state was restored. It is 0 if no state
 *     was restored, or if the checkpoint belongs to another job.
 * @param leavesTransactions whether sinks must not commit the prepared transactions that they find
 *     in the restored state. This is the case if the job that prepared the transactions is still
 *     running and will commit them itself.
 * @param places the location of every task of the job, in task order
 * @param region the failover region that this attempt runs; the tasks of other regions start and
 *     stop independently
 * @param inherited what to do if the checkpoint contains a state that the job's code does not
 *     declare
 * @param formatLevel the version of the data formats that the cluster currently uses; tasks write
 *     nothing that needs a newer version
 * @param badRecords the bad-record policies that a user has set, by operator id; they override the
 *     policies in the job's code
 * @param jobName the name of the job, or empty outside a cluster
 * @param beginsName whether the job starts without state only because the cluster knows no output
 *     of its name
 */
public record AttemptSpec(
    String clusterId,
    long jobId,
    long attempt,
    JobDefinition definition,
    JobArguments arguments,
    long restoredCheckpoint,
    boolean leavesTransactions,
    List<TaskPlace> places,
    int region,
    InheritedStates inherited,
    int formatLevel,
    Map<String, BadRecordPolicy> badRecords,
    String jobName,
    boolean beginsName) {

  public AttemptSpec {
    places = List.copyOf(places);
    badRecords = Map.copyOf(badRecords);
    int tasks = definition.plan().tasks();
    if (places.size() != tasks) {
      throw new IllegalArgumentException(
          places.size() + " task locations were given for " + tasks + " tasks");
    }
    if (jobId <= 0 || attempt <= 0 || restoredCheckpoint < 0) {
      throw new IllegalArgumentException(
          "job " + jobId + ", attempt " + attempt + ", checkpoint " + restoredCheckpoint);
    }
  }
}
