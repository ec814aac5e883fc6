package io.cairn.agent.task;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import java.util.List;
import java.util.Map;

/**
 * What an attempt is.
 *
 * @param clusterId of the cluster whose job it is; of a run without one, the run's own
 * @param restoredCheckpoint this job's checkpoint whose state the directories hold; 0: none, or
 *     another job's
 * @param leavesTransactions whether sinks leave alone what the state names as prepared: another
 *     job, which runs, commits it
 * @param places of every task of the job, in task order
 * @param part of the job that this is about: tasks of others begin and end apart from it
 * @param inherited what becomes of states that the code does not know
 * @param formatLevel of the cluster: tasks write nothing of a higher one
 * @param badRecords by operator, the policy that a person has set instead of the job's own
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
    int part,
    InheritedStates inherited,
    int formatLevel,
    Map<String, BadRecordPolicy> badRecords) {

  public AttemptSpec {
    places = List.copyOf(places);
    badRecords = Map.copyOf(badRecords);
    int tasks = definition.plan().tasks();
    if (places.size() != tasks) {
      throw new IllegalArgumentException(places.size() + " places for " + tasks + " tasks");
    }
    if (jobId <= 0 || attempt <= 0 || restoredCheckpoint < 0) {
      throw new IllegalArgumentException(
          "job " + jobId + ", attempt " + attempt + ", checkpoint " + restoredCheckpoint);
    }
  }
}
