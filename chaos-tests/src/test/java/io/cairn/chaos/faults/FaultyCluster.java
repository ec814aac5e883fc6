package io.cairn.chaos.faults;

import io.cairn.admin.AdminClient;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FrontedAddress;
import io.cairn.cli.client.AdminClients;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Surroundings;
import io.cairn.process.HostPort;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Real coordinators and agents, all connections between which go through a {@link FaultNetwork}.
 * The directories and the environment of each process can be chosen, for disks and clocks that
 * fail. Only one thread may use an instance.
 */
final class FaultyCluster implements JobHandle.Cluster, AutoCloseable {
  static final Duration BOUND = Duration.ofSeconds(90);
  private static final int FIRST_AGENT = 100;
  private static final int SLOTS = 8;
  private static final int AGENT_HEAP_MIB = 256;

  private final Path root;
  private final FaultNetwork network;
  private final LocalCluster cluster;
  private final Map<String, Path> directories = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> environments = new LinkedHashMap<>();

  /** Chooses addresses; nothing is started yet. */
  FaultyCluster(Path root, int coordinators, int agents, long bytesPerSecond) throws IOException {
    this.root = root;
    this.network = new FaultNetwork(1);
    List<String> agentIds = ids("a", agents);
    ClusterPlan plan =
        ClusterPlan.small("cairn-faults", ClusterPlan.Store.FILE, false)
            .withCoordinators(ids("c", coordinators))
            .withAgents(agentIds, SLOTS, Jvm.quickStart(AGENT_HEAP_MIB))
            .withUploadLimits(
                agentIds.stream().collect(Collectors.toMap(id -> id, id -> bytesPerSecond)));
    this.cluster = LocalCluster.create(plan, new BehindNetwork(), System.out::println);
  }

  private static List<String> ids(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> prefix + number).toList();
  }

  /**
   * Each process is known by an address of the network, and has what the test has chosen for it.
   */
  private final class BehindNetwork implements Surroundings {
    @Override
    public List<Address> ofCoordinator(String id) throws IOException {
      return List.of(fronted(id, 0), fronted(id, 0), fronted(id, 0));
    }

    @Override
    public Address ofAgent(String id) throws IOException {
      return fronted(id, FIRST_AGENT);
    }

    private Address fronted(String id, int first) throws IOException {
      FrontedAddress address = FrontedAddress.free(first + Integer.parseInt(id.substring(1)));
      network.front(id, address.front(), address.bind());
      return new Address(address.bind(), address.front());
    }

    @Override
    public Path dataDir(String id, Path usual) {
      return directory(id);
    }

    @Override
    public String patience() {
      return "raft: {electionTimeoutMillis: 400, maxElectionDelayMillis: 200,"
          + " snapshotIntervalSeconds: 3}\n";
    }

    @Override
    public String agentSettings() {
      return "metrics: {bind: \"127.0.0.1:0\"}\n";
    }

    @Override
    public Map<String, String> environment(String id) {
      return environments.getOrDefault(id, Map.of());
    }

    @Override
    public void started(String id, long pid) {
      network.attach(id, pid);
    }
  }

  FaultNetwork network() {
    return network;
  }

  List<String> coordinators() {
    return cluster.coordinators();
  }

  List<String> agents() {
    return cluster.agents();
  }

  Path root() {
    return root;
  }

  /** Another place than the usual for a process's data, from its next start on. */
  void place(String name, Path directory) {
    directories.put(name, directory);
  }

  /** Added to the environment of a process, from its next start on. */
  void environment(String name, Map<String, String> variables) {
    environments.put(name, variables);
  }

  /** Where a process has its data. */
  Path directory(String name) {
    return directories.getOrDefault(name, root.resolve(name));
  }

  /** Starts everything and waits until every process serves. */
  void startAll() throws IOException, InterruptedException {
    cluster.start();
  }

  /** Starts a process again, with the data that it has; returns without waiting. */
  void start(String name) {
    cluster.restart(name);
  }

  void awaitServing(List<String> names) {
    for (String name : names) {
      Await.until(BOUND, () -> serves(name), () -> name + " serves");
    }
  }

  private boolean serves(String name) {
    if (!node(name).alive()) {
      throw new AssertionError(node(name).endedTooEarly());
    }
    return node(name).ready();
  }

  ChildProcess node(String name) {
    return cluster.child(name);
  }

  /** A client of these coordinators alone, which no fault of the network harms. */
  AdminClient admin(List<String> of) {
    return AdminClients.of(of.stream().map(cluster::adminAddress).toList());
  }

  /** Where the coordinators answer, which no fault of the network harms. */
  List<HostPort> adminAddresses() {
    return cluster.adminAddresses();
  }

  @Override
  public AdminClient admin() {
    return cluster.admin();
  }

  /** Who leads, in the eyes of these coordinators, one of them; waits for one. */
  String leader(List<String> among) {
    return Leaders.await(BOUND, admin(among), among);
  }

  String leader() {
    return leader(coordinators());
  }

  /** Waits until every coordinator has the same state at the same index. */
  void awaitEqual() {
    Leaders.awaitEqualStates(BOUND, admin());
  }

  List<HistoryEvent> history(String name) throws IOException {
    return HistoryReader.read(cluster.history(name));
  }

  @Override
  public void close() throws IOException {
    try {
      cluster.close();
    } finally {
      network.close();
    }
  }
}
