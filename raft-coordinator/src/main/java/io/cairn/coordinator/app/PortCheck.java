package io.cairn.coordinator.app;

import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.ReplicaStartException.Reason;
import io.cairn.process.HostPort;
import io.cairn.process.config.ConfigException;
import java.io.IOException;
import java.net.ServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the coordinator's addresses can be bound, before anything is started. Another process
 * may still take a port afterwards, and the start then fails with the same message.
 */
final class PortCheck {
  private PortCheck() {}

  /**
   * Checks all three addresses.
   *
   * @throws ReplicaStartException if the Raft address cannot be bound. The coordinator's previous
   *     process may still hold it, so a later start may work.
   */
  static void check(CoordinatorConfig config) throws ReplicaStartException {
    ConfigException raft = refusal(config, "raft", config.bind().raft());
    if (raft != null) {
      throw new ReplicaStartException(Reason.ADDRESS_IN_USE, String.valueOf(raft.getMessage()));
    }
    require(config, "session", config.bind().session());
    require(config, "admin", config.bind().admin());
  }

  private static void require(CoordinatorConfig config, String key, HostPort address) {
    ConfigException refusal = refusal(config, key, address);
    if (refusal != null) {
      throw refusal;
    }
  }

  /** Returns why the address cannot be bound, or null if it can. */
  private static @Nullable ConfigException refusal(
      CoordinatorConfig config, String key, HostPort address) {
    if (address.resolve().isUnresolved()) {
      throw config.faults().address(key, address + ": the host name cannot be resolved");
    }
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true); // a port in TIME_WAIT is free
      probe.bind(address.resolve());
      return null;
    } catch (IOException e) {
      return config
          .faults()
          .address(
              key,
              address
                  + " cannot be bound ("
                  + e.getMessage()
                  + "); stop the process that uses it or name another address");
    }
  }
}
