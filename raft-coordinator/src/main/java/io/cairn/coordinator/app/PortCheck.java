package io.cairn.coordinator.app;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.net.ServerSocket;

/**
 * Checks that the coordinator's addresses can be bound, before anything is started. Another process
 * may still take a port afterwards, and the start then fails with the same message.
 */
final class PortCheck {
  private PortCheck() {}

  static void check(CoordinatorConfig config) {
    check(config, "raft", config.bind().raft());
    check(config, "session", config.bind().session());
    check(config, "admin", config.bind().admin());
  }

  private static void check(CoordinatorConfig config, String key, HostPort address) {
    if (address.resolve().isUnresolved()) {
      throw config.faults().address(key, address + ": the host name cannot be resolved");
    }
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true); // a port in TIME_WAIT is free
      probe.bind(address.resolve());
    } catch (IOException e) {
      throw config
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
