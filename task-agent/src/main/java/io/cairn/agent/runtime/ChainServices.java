package io.cairn.agent.runtime;

import io.cairn.agent.task.TaskIdentity;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.ChangelogSettings;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The services that all operator chains of an attempt share.
 *
 * @param hadoopSettings the settings for the file stores that user code opens
 * @param metrics the metrics of user code
 * @param localStages the threads that finish writing snapshots to the local disk
 * @param atOnce the number of the job's tasks that can run at the same time, on all agents together
 * @param failures receives task failures that are detected outside the task's own thread
 * @param sinkGates guards the sinks that have no fencing
 * @param commits times the commits of the sinks
 */
record ChainServices(
    StateResources stateResources,
    Map<String, String> hadoopSettings,
    UserMetrics metrics,
    Executor localStages,
    TaskDirectories directories,
    TaskListener listener,
    int atOnce,
    Consumer<TaskFailure> failures,
    SinkGates sinkGates,
    CommitWatch commits) {

  /** Reports that a sink task has committed all its transactions up to a checkpoint. */
  void committed(int task, long checkpointId) {
    listener.committed(task, checkpointId, commits.committed(task, checkpointId));
  }

  /** Returns the settings for a task's state store. */
  StateSettings stateSettings(TaskIdentity task) {
    StateSettings settings =
        new StateSettings(stateResources, task.plan().keyGroups(), task.keyGroups());
    return settings.withChangelog(ChangelogSettings.DEFAULT);
  }
}
