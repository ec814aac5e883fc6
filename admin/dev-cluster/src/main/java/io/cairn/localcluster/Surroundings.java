package io.cairn.localcluster;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Defines the environment of a {@link LocalCluster}'s processes: their listening and advertised
 * addresses, extra configuration, and environment variables. The default is {@link #loopback}.
 * Tests use other implementations, for example to put a faulty network between the processes. Only
 * the thread that starts the processes calls these methods.
 */
public interface Surroundings {
  /**
   * An address of a process.
   *
   * @param bind the address on which the process listens
   * @param advertised the address that other processes connect to; for an agent, it must have the
   *     same port as {@code bind}
   */
  record Address(HostPort bind, HostPort advertised) {}

  /**
   * Returns the default environment, in which processes connect directly over the loopback
   * interface.
   */
  static Surroundings loopback() {
    return new Loopback();
  }

  /**
   * Returns free Raft, session and admin addresses for a coordinator. This method is called once
   * for each coordinator.
   */
  List<Address> ofCoordinator(String id) throws IOException;

  /**
   * Returns a free address on which an agent receives records from other agents. This method is
   * called once for each agent.
   */
  Address ofAgent(String id) throws IOException;

  /**
   * Returns the data directory of a coordinator or an agent.
   *
   * @param usual the default, which is inside the cluster's directory
   */
  default Path dataDir(String id, Path usual) {
    return usual;
  }

  /**
   * Returns the command that starts a process. An implementation may wrap the given command in
   * another one. The wrapper must run as long as the process, forward the process's standard
   * streams, and exit with the process's exit code.
   *
   * @param cluster the cluster's directory, which the process must be able to access
   * @param command the command that starts the process directly on this machine
   */
  default List<String> command(String id, Path cluster, List<String> command) throws IOException {
    return command;
  }

  /** Returns lines to add to the configuration of every coordinator and agent. */
  default String settings() {
    return "";
  }

  /** Returns lines to add to the configuration of every agent. */
  default String agentSettings() {
    return "";
  }

  /**
   * Returns lines to add to the configuration of every coordinator. They can set the election
   * timeout and the duration of the agents' leases.
   */
  default String patience() {
    return "";
  }

  /** Returns variables to add to a process's environment at each of its starts. */
  default Map<String, String> environment(String id) {
    return Map.of();
  }

  /**
   * Is called right after a process was started or restarted, before it has opened any connection.
   */
  default void started(String id, long pid) {}
}
