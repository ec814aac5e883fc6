package io.cairn.agent.runtime;

import io.cairn.agent.channel.DataPlane;
import io.cairn.storage.state.database.StateResources;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The services that all attempts on this agent share.
 *
 * @param agentId the id of this agent, as it appears in {@link io.cairn.agent.task.TaskPlace}
 * @param hadoopSettings the settings for the file stores that user code opens
 * @param metrics the metrics of user code
 * @param localStages the threads that finish writing snapshots to the local disk; if they fall
 *     behind, tasks eventually have to wait
 * @param connectWithin how long an attempt waits for a channel while the agent at its other end
 *     does not respond
 */
public record RuntimeServices(
    String agentId,
    DataPlane dataPlane,
    StateResources stateResources,
    Map<String, String> hadoopSettings,
    UserMetrics metrics,
    Executor localStages,
    Duration connectWithin) {

  public RuntimeServices {
    hadoopSettings = Map.copyOf(hadoopSettings);
  }
}
