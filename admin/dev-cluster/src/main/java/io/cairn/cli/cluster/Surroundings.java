package io.cairn.cli.cluster;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What the processes of a {@link LocalCluster} find around them: the addresses at which they
 * listen, those by which the others call them, and their environment. The plain one is {@link
 * #loopback}; another may put a network in between. Called by the thread that starts processes.
 */
public interface Surroundings {
  /**
   * An address of a process.
   *
   * @param bind where it listens
   * @param advertised what the others call it; of an agent, with the same port
   */
  record Address(HostPort bind, HostPort advertised) {}

  /** Addresses on the loopback device, and nothing in between. */
  static Surroundings loopback() {
    return new Loopback();
  }

  /** Free addresses of a coordinator for Raft, session and admin API; asked once for each. */
  List<Address> ofCoordinator(String id) throws IOException;

  /** A free address for the data of an agent; asked once for each. */
  Address ofAgent(String id) throws IOException;

  /**
   * Where a coordinator or agent keeps its data.
   *
   * @param usual below the cluster's directory
   */
  default Path dataDir(String id, Path usual) {
    return usual;
  }

  /**
   * The command that is run to start a process; it lives as long as the process, passes on its
   * streams and ends with its code.
   *
   * @param cluster the directory that the process must see
   * @param command starts it on this machine
   */
  default List<String> command(String id, Path cluster, List<String> command) throws IOException {
    return command;
  }

  /** Lines added to the configuration of each coordinator and agent. */
  default String settings() {
    return "";
  }

  /** Lines added to the configuration of each agent. */
  default String agentSettings() {
    return "";
  }

  /**
   * Lines of each coordinator's configuration that say how long leaders and agents may be silent.
   */
  default String patience() {
    return "";
  }

  /** Added to the environment of a process at each of its starts. */
  default Map<String, String> environment(String id) {
    return Map.of();
  }

  /** A process was started, or started again, and has connected to nobody yet. */
  default void started(String id, long pid) {}
}
