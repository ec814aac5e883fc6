package io.cairn.coordinator.session;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import java.util.function.Consumer;

/** Tries to connect to the data ports of agents. Implementations are thread-safe. */
@FunctionalInterface
public interface PortProbes {
  /**
   * An instance that never answers. An agent then counts as lost only if its heartbeats time out.
   */
  PortProbes NONE = (host, port, delayMillis, result) -> {};

  /**
   * Connects to a port after a delay, closes the connection at once, and passes on the result on
   * any thread. This method does not block. It may drop the request if too many are waiting.
   */
  void probe(String host, int port, long delayMillis, Consumer<ProbeResult> result);
}
