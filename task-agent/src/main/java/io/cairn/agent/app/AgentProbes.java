package io.cairn.agent.app;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Says whether an agent is ready, for a supervisor's probes. This class is thread-safe. */
final class AgentProbes {
  private final BooleanSupplier isRegistered;
  private final BooleanSupplier hasReadStore;
  private volatile boolean stopping;

  AgentProbes(BooleanSupplier isRegistered, BooleanSupplier hasReadStore) {
    this.isRegistered = isRegistered;
    this.hasReadStore = hasReadStore;
  }

  void stopping() {
    stopping = true;
  }

  /**
   * Returns why the agent is not ready, or nothing if it is. Reading the store once is required so
   * that a rollout with wrong credentials stops. A later outage of the store does not count.
   */
  Optional<String> whyNotReady() {
    if (stopping) {
      return Optional.of("the agent is stopping");
    }
    if (!isRegistered.getAsBoolean()) {
      return Optional.of("the agent is not registered with a leader; its log says why");
    }
    return hasReadStore.getAsBoolean()
        ? Optional.empty()
        : Optional.of("the agent has not been able to read the blob store; its log says why");
  }
}
