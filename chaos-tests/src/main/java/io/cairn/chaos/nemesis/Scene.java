package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.servers.Servers;
import io.cairn.cli.admin.AdminClient;
import io.cairn.process.HostPort;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A running cluster as faults see it: processes by name, such as {@code c1}, {@code a2}, {@code
 * namenode}. Each backend has one. Of the thread that runs the rounds, but for {@link #admin}.
 */
public interface Scene {
  /** The names of the servers of HDFS, where there is one. */
  String NAMENODE = "namenode";

  String DATANODE = "datanode";

  /** Names of the coordinators that are members now. */
  List<String> coordinators();

  /** Names of the agents. */
  List<String> agents();

  /** Names of the servers of HDFS; empty when the store is a directory. */
  List<String> stores();

  /** The coordinator that leads; waits for one, within bounds. */
  String leader();

  /** Where the kernel of this machine knows the process. */
  long pid(String name);

  /** The data directory of a process, as this machine sees it. */
  Path directory(String name);

  /** The Raft, session and admin address of a coordinator, in this order. */
  List<HostPort> addresses(String coordinator);

  /** SIGKILL; returns when the process is gone. */
  void kill(String name) throws Exception;

  /** SIGTERM; returns when the process is gone. */
  void stop(String name) throws Exception;

  /** Starts a process that was ended, with its data; returns without waiting. */
  void start(String name) throws Exception;

  /** SIGSTOP: the process is there and does nothing. */
  void pause(String name) throws Exception;

  /** SIGCONT: the opposite of {@link #pause}. */
  void resume(String name) throws Exception;

  /** Waits until a process serves, within bounds. */
  void awaitServing(String name) throws Exception;

  /** Whether a process serves now; false when it has ended. */
  boolean serves(String name);

  /** With which code a process ended, by itself or killed; empty while it runs. */
  OptionalInt exitCode(String name);

  /** All that a process, in each of its runs, has said so far. */
  List<String> log(String name) throws IOException;

  /**
   * Puts a new coordinator, with an empty disk and a name of its own, in the place of a member.
   *
   * @return its name; it is a member when this returns
   */
  String replace(String coordinator) throws Exception;

  /** The agent that is held now, so that a fault strikes it in the middle of its work. */
  default Optional<String> held() {
    return Optional.empty();
  }

  /** Lets go on whoever is held, so that it meets a fault that is there already. */
  default void letGo() throws IOException {}

  /** A client of the whole cluster, which no fault of the network harms. */
  AdminClient admin();

  /** The same of these coordinators alone. */
  AdminClient admin(List<String> coordinators);

  /** The network between the processes; empty when no fault of it was asked for. */
  default Optional<FaultNetwork> network() {
    return Optional.empty();
  }

  /** The wall clock of a coordinator; empty when no fault of clocks was asked for. */
  default Optional<FakeClock> clock(String coordinator) {
    return Optional.empty();
  }

  /** What a coordinator or agent has its data on; empty when no fault of disks was asked for. */
  default Optional<SmallDisk> disk(String name) {
    return Optional.empty();
  }

  /** Kafka and PostgreSQL; empty when no workload uses them. */
  default Optional<Servers> servers() {
    return Optional.empty();
  }

  /** The blob store, as anybody may open it. */
  default BlobStore openStore() throws IOException {
    throw new UnsupportedOperationException();
  }

  /** Names of files that were deleted or damaged there: no checkpoint can be held to them. */
  default Set<String> struckFiles() {
    return Set.of();
  }

  /** Where a coordinator or agent writes its history. */
  Path history(String name);
}
