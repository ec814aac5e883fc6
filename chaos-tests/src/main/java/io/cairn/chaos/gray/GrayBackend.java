package io.cairn.chaos.gray;

import io.cairn.chaos.cluster.Backend;
import io.cairn.chaos.faults.Shell;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.OwnNetwork;
import io.cairn.localcluster.Surroundings;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs each member with default settings on a {@link Machine} of its own, and injects the faults of
 * the network and the store. It works only within an {@link OwnNetwork}, and is not thread-safe.
 */
public final class GrayBackend implements Backend {
  private static final int FIRST_GROUP = 61_000;

  // Fixed ports are free, because the run has its own network.
  private static final int DATANODE_PORT = 9866;
  private static final int SERVICE_PORT = 8021;
  private static final int FIRST_DATA_PORT = 7401;

  private final Surroundings loopback = Surroundings.loopback();
  private final Firewall firewall = new Firewall();
  private final Map<String, Machine> machines = new HashMap<>();
  private final Map<String, Integer> dataPorts = new HashMap<>();
  private final Path directory;
  private final Path library;
  private final Path refusals;

  /** Compiles the library for slow syncs in a directory, which will also hold the disks. */
  public GrayBackend(Path directory) throws IOException, InterruptedException {
    this.directory = directory;
    library = directory.resolve("slow-sync.so");
    refusals = directory.resolve("refusals");
    Path source = directory.resolve("slow-sync.c");
    try (InputStream in = GrayBackend.class.getResourceAsStream("slow-sync.c")) {
      Files.copy(Objects.requireNonNull(in), source);
    }
    Shell.run("gcc", "-shared", "-fPIC", "-o", library.toString(), source.toString());
  }

  /** Returns why this machine cannot run the suite, or empty if it can. */
  public static Optional<String> missing() throws InterruptedException {
    for (String command : List.of("gcc", "setpriv", "fsfreeze")) {
      if (!Shell.has(command)) {
        return Optional.of("the command " + command + " is missing");
      }
    }
    Optional<String> disks = SmallDisk.missing();
    return disks.isPresent() ? disks : OwnNetwork.missing();
  }

  Machine machine(String member) {
    return Objects.requireNonNull(machines.get(member), member);
  }

  /** Drops all packets between these members and both servers of HDFS. */
  Injection cutFromStore(List<String> members, URI store) throws IOException, InterruptedException {
    return firewall.drop(
        members.stream().map(one -> from(one, List.of(store.getPort(), DATANODE_PORT))).toList(),
        0);
  }

  /** Drops the packets above a size between this agent and all other agents. */
  Injection cutDataLinks(String agent, int aboveBytes) throws IOException, InterruptedException {
    Map<String, Integer> others = new HashMap<>(dataPorts);
    int own = Objects.requireNonNull(others.remove(agent));
    List<String> connections = new ArrayList<>(List.of(from(agent, others.values())));
    others.keySet().forEach(other -> connections.add(from(other, List.of(own))));
    return firewall.drop(connections, aboveBytes);
  }

  private String from(String member, Collection<Integer> ports) {
    String list = ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return "meta skgid %d tcp dport { %s }".formatted(machine(member).group(), list);
  }

  Injection refuseHalfOfAllRequests() throws IOException {
    Files.createFile(refusals);
    return new Injection(() -> Files.size(refusals) > 0, () -> Files.delete(refusals));
  }

  /** The DataNode reports to a separate port of the NameNode, where nothing is refused. */
  @Override
  public Map<String, String> hdfsSettings() {
    return Map.ofEntries(
        Map.entry("dfs.datanode.address", "127.0.0.1:" + DATANODE_PORT),
        Map.entry("dfs.namenode.servicerpc-address", "127.0.0.1:" + SERVICE_PORT),
        Map.entry("ipc.backoff.enable", "true"),
        Map.entry("ipc.scheduler.impl", RefusingScheduler.class.getName()),
        Map.entry(RefusingScheduler.FILE, refusals.toString()));
  }

  @Override
  public boolean hasGates() {
    return false;
  }

  @Override
  public String agentSettings() {
    return "";
  }

  @Override
  public Optional<FaultNetwork> network() {
    return Optional.empty();
  }

  @Override
  public List<Address> ofCoordinator(String id) throws IOException {
    addMachine(id);
    return loopback.ofCoordinator(id);
  }

  @Override
  public Address ofAgent(String id) throws IOException {
    addMachine(id);
    HostPort address = new HostPort("127.0.0.1", FIRST_DATA_PORT + dataPorts.size());
    dataPorts.put(id, address.port());
    return new Address(address, address);
  }

  private void addMachine(String id) throws IOException {
    try {
      machines.put(id, new Machine(directory.resolve(id), FIRST_GROUP + machines.size()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while creating the disk for " + id);
    }
  }

  @Override
  public Path dataDir(String id, Path usual) {
    return machine(id).disk().path().resolve("data");
  }

  @Override
  public List<String> command(String id, Path cluster, List<String> command) throws IOException {
    return machine(id).wrap(command, library, cluster.resolve("logs").resolve(id + ".log"));
  }

  @Override
  public void close() throws IOException {
    for (Machine machine : machines.values()) {
      machine.close();
    }
  }
}
