package io.cairn.chaos.cluster;

import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.cli.hdfs.HdfsProcesses;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.localcluster.Surroundings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Provides the network, clocks and disks with which the cluster's processes run. There are
 * implementations for local processes, for containers and for gray faults. Only the thread that
 * starts the processes may use a backend.
 */
public interface Backend extends Surroundings, AutoCloseable {
  /** Returns the proxy between the processes, or empty if no network fault was requested. */
  Optional<FaultNetwork> network();

  /** Returns a coordinator's adjustable wall clock, or empty if it uses the machine's clock. */
  default Optional<FakeClock> clock(String coordinator) {
    return Optional.empty();
  }

  /** Returns a process's data disk, or empty if it has no disk that can be made to fail. */
  default Optional<SmallDisk> disk(String process) {
    return Optional.empty();
  }

  /**
   * Returns the operating system's process id for a coordinator or agent. If that process has
   * exited, returns its last known process id.
   *
   * @param child the process id of the child process that the harness started. If Cairn runs in a
   *     container, this child is the Docker client and not the Cairn process.
   */
  default long pid(String id, long child) {
    return child;
  }

  /** Returns Hadoop properties that override the defaults of the HDFS servers. */
  default Map<String, String> hdfsSettings() {
    return Map.of();
  }

  /** Starts an HDFS with one DataNode, in a new directory. */
  default HdfsProcesses startHdfs(Path directory) throws IOException, InterruptedException {
    return HdfsServers.start(directory, hdfsSettings());
  }

  /** Returns whether the processes run with the failpoints that the {@link Gates} need. */
  default boolean hasGates() {
    return true;
  }

  @Override
  void close() throws IOException;

  /**
   * Gives a stopping agent 10 s to have its tasks moved. A round may hold a checkpoint until its
   * fault is over, and no task can move meanwhile.
   */
  @Override
  default String agentSettings() {
    return "stopTimeoutSeconds: 25\n";
  }
}
