package io.cairn.agent.runtime;

import io.cairn.storage.state.StateResources;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * What the chains of an attempt stand on.
 *
 * @param hadoopSettings for the file stores that user code opens
 * @param figures of user code
 * @param localStages for bringing local snapshots to their end
 * @param atOnce so many tasks of the job process at the same time, on all agents
 * @param failures told when a task cannot go on, as was found beside its own thread
 */
record ChainServices(
    StateResources stateResources,
    Map<String, String> hadoopSettings,
    UserMetrics figures,
    Executor localStages,
    TaskDirectories directories,
    TaskListener listener,
    int atOnce,
    Consumer<TaskFailure> failures) {}
