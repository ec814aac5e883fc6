package io.cairn.chaos.nemesis;

import io.cairn.admin.AdminClient;
import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.servers.Servers;
import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.process.HostPort;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The operations on a running test cluster that a {@link Nemesis} uses to inject faults. Processes
 * are addressed by name, such as {@code c1}, {@code a2} or {@code namenode}.
 *
 * <p>To time a fault exactly, the harness can hold a process at a <em>gate</em>. The process then
 * waits at a certain place in its code until the gate is opened.
 *
 * <p>Any thread may call {@link #admin()}. Only the thread that injects the faults may call the
 * other methods.
 */
public interface Cluster {
  /** The process name of the HDFS NameNode. */
  String NAMENODE = "namenode";

  String DATANODE = "datanode";

  /** Returns the names of the coordinators that are currently members. */
  List<String> coordinators();

  /** Returns the names of the agents. */
  List<String> agents();

  /** Returns the names of the HDFS servers, or an empty list if the store is a local directory. */
  List<String> stores();

  /** Returns the name of the leader. If there is none, waits for an election, up to a timeout. */
  String leader();

  /** Returns the operating system's process id for the named process. */
  long pid(String name);

  /** Returns the path of a process's data directory on this machine. */
  Path directory(String name);

  /** Returns the Raft, session and admin addresses of a coordinator, in this order. */
  List<HostPort> addresses(String coordinator);

  /** Sends SIGKILL and waits until the process has exited. */
  void kill(String name) throws Exception;

  /** Sends SIGTERM and waits until the process has exited. */
  void stop(String name) throws Exception;

  /** Restarts a process that has exited, with its existing data. Does not wait for it to serve. */
  void start(String name) throws Exception;

  /** Suspends a process with SIGSTOP. */
  void pause(String name) throws Exception;

  /** Resumes a suspended process with SIGCONT. */
  void resume(String name) throws Exception;

  /** Waits until a process is ready to serve, up to a timeout. */
  void awaitServing(String name) throws Exception;

  /** Returns whether a process is running and ready to serve. */
  boolean serves(String name);

  /** Returns a process's exit code, or empty while it runs. */
  OptionalInt exitCode(String name);

  /** Returns all lines of a process's log, including those from before its restarts. */
  List<String> log(String name) throws IOException;

  /**
   * Replaces a member with a new coordinator that has a new name and an empty disk.
   *
   * @return the name of the new coordinator, which is a member by then
   */
  String replace(String coordinator) throws Exception;

  /**
   * Returns the agent that is held at a gate, if any. A fault can hit that agent in the middle of
   * its work.
   */
  default Optional<String> held() {
    return Optional.empty();
  }

  /** Releases all processes that are held at a gate, so that they run into an injected fault. */
  default void openGates() throws IOException {}

  /** Returns an admin client for the whole cluster. Network faults do not affect the client. */
  AdminClient admin();

  /** Returns an admin client that contacts only these coordinators. */
  AdminClient admin(List<String> coordinators);

  /** Returns the proxy between the processes, or empty if no network fault was requested. */
  default Optional<FaultNetwork> network() {
    return Optional.empty();
  }

  /** Returns a coordinator's wall clock, or empty if no clock fault was requested. */
  default Optional<FakeClock> clock(String coordinator) {
    return Optional.empty();
  }

  /** Returns the data disk of a coordinator or agent, or empty if no disk fault was requested. */
  default Optional<SmallDisk> disk(String name) {
    return Optional.empty();
  }

  /** Returns the highly available HDFS, or empty if no fault needs it. */
  default Optional<HdfsPair> hdfsPair() {
    return Optional.empty();
  }

  /** Returns Kafka and PostgreSQL, or empty if no workload uses them. */
  default Optional<Servers> servers() {
    return Optional.empty();
  }

  /** Opens the cluster's blob store directly. The caller must close it. */
  default BlobStore openStore() throws IOException {
    throw new UnsupportedOperationException();
  }

  /**
   * Returns the names of the files that faults have deleted or damaged in the blob store. The
   * checkers excuse read errors in these files.
   */
  default Set<String> damagedFiles() {
    return Set.of();
  }

  /** Returns the file in which a coordinator or agent records its events for the checkers. */
  Path history(String name);
}
