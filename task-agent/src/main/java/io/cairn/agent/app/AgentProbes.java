package io.cairn.agent.app;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Says whether an agent is ready, for a supervisor's probes. This class is thread-safe. */
final class AgentProbes {
  private final BooleanSupplier isRegistered;
  private final Supplier<Optional<String>> storeOwner;
  private final Supplier<String> clusterId;
  private volatile boolean stopping;

  AgentProbes(
      BooleanSupplier isRegistered,
      Supplier<Optional<String>> storeOwner,
      Supplier<String> clusterId) {
    this.isRegistered = isRegistered;
    this.storeOwner = storeOwner;
    this.clusterId = clusterId;
  }

  void stopping() {
    stopping = true;
  }

  /**
   * Returns why the agent is not ready, or nothing if it is. Reading the store once is required so
   * that a rollout with wrong credentials or a wrong store stops. A later outage of the store does
   * not count.
   */
  Optional<String> whyNotReady() {
    if (stopping) {
      return Optional.of("the agent is stopping");
    }
    if (!isRegistered.getAsBoolean()) {
      return Optional.of("the agent is not registered with a leader; its log says why");
    }
    Optional<String> owner = storeOwner.get();
    if (owner.isEmpty()) {
      return Optional.of("the agent has not been able to read the blob store; its log says why");
    }
    return owner.get().equals(clusterId.get())
        ? Optional.empty()
        : Optional.of("the agent's blobStore is not owned by its cluster");
  }
}
