package io.cairn.agent.runtime;

import io.cairn.agent.channel.DataPlane;
import io.cairn.storage.state.StateResources;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * What all attempts on this agent share.
 *
 * @param agentId this agent's, as in {@link io.cairn.agent.task.TaskPlace}
 * @param hadoopSettings for the file stores that user code opens
 * @param figures of user code
 * @param localStages for bringing local snapshots to their end; what waits holds tasks up in time
 * @param connectWithin how long an attempt waits for channels while nothing is heard of the agent
 *     at their other end
 */
public record RuntimeServices(
    String agentId,
    DataPlane dataPlane,
    StateResources stateResources,
    Map<String, String> hadoopSettings,
    UserMetrics figures,
    Executor localStages,
    Duration connectWithin) {

  public RuntimeServices {
    hadoopSettings = Map.copyOf(hadoopSettings);
  }
}
