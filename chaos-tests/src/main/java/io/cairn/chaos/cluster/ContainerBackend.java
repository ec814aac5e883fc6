package io.cairn.chaos.cluster;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.nemesis.Need;
import io.cairn.cli.hdfs.HdfsProcesses;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs each process in a container of Cairn's Docker image. Each container has its own address in a
 * Docker network that is created for the chaos run.
 *
 * <p>The run's directories are mounted under the same paths as on the host. Everything that relies
 * on shared files therefore works as it does for local processes: the {@link Gates}, the processes'
 * event histories, and a file-based blob store.
 *
 * <p>If network faults are requested, the containers reach each other through a proxy, the {@link
 * FaultNetwork}. The proxy listens at the address that the host has in the Docker network.
 */
final class ContainerBackend implements Backend {
  private static final String SUBNET = "172.30.79.";
  private static final int FIRST_HOST = 10;
  private static final int FIRST_AGENT = 100;

  /**
   * The base ports for Raft, agent sessions and the admin API. A coordinator adds the number in its
   * name to each base port, so {@code c2} uses 7102 for Raft.
   */
  private static final int[] PORTS = {7100, 7200, 7300};

  private static final int DATA_PORT = 7400;

  private final String name = "cairn-chaos-" + ProcessHandle.current().pid();
  private final Set<Path> seen;
  private final Optional<FaultNetwork> network;
  private final Map<String, String> newest = new ConcurrentHashMap<>();
  private final Map<String, Long> pids = new ConcurrentHashMap<>();
  private int started;

  private ContainerBackend(Set<Path> seen, Optional<FaultNetwork> network) {
    this.seen = seen;
    this.network = network;
  }

  /**
   * Creates the Docker network and returns the backend.
   *
   * @param work a directory to mount in every container
   * @throws IllegalArgumentException if this machine cannot provide what the plan needs
   */
  static ContainerBackend of(ChaosClusterPlan plan, Path work) throws IOException {
    Prerequisites.requireAll(plan);
    Set<Path> seen = new LinkedHashSet<>(List.of(work));
    // Also mount Cairn's home directory, because it contains the jobs' input.
    seen.add(Path.of(System.getProperty("cairn.home", work.toString())));
    ContainerBackend backend =
        new ContainerBackend(
            seen,
            plan.needs().contains(Need.NETWORK)
                ? Optional.of(new FaultNetwork(plan.seed()))
                : Optional.empty());
    var unused =
        Docker.run("docker", "network", "create", "--subnet", SUBNET + "0/24", backend.name);
    Runtime.getRuntime().addShutdownHook(new Thread(backend::closeAtEnd, "containers-close"));
    return backend;
  }

  @Override
  public HdfsProcesses startHdfs(Path directory) throws IOException, InterruptedException {
    return ContainerHdfs.launch(name, directory, SUBNET + "2", SUBNET + "3");
  }

  private static int number(String id) {
    return Integer.parseInt(id.substring(1)) + (id.startsWith("a") ? FIRST_AGENT : 0);
  }

  private static String host(String id) {
    return SUBNET + (FIRST_HOST + number(id));
  }

  @Override
  public Optional<FaultNetwork> network() {
    return network;
  }

  @Override
  public List<Address> ofCoordinator(String id) throws IOException {
    List<Address> addresses = new ArrayList<>();
    for (int port : PORTS) {
      addresses.add(address(id, port + number(id)));
    }
    return addresses;
  }

  @Override
  public Address ofAgent(String id) throws IOException {
    return address(id, DATA_PORT + number(id));
  }

  private Address address(String id, int port) throws IOException {
    HostPort bind = new HostPort(host(id), port);
    if (network.isEmpty()) {
      return new Address(bind, bind);
    }
    HostPort front = new HostPort(SUBNET + "1", port);
    network.get().attach(id, host(id));
    network.get().front(id, front, bind);
    return new Address(bind, front);
  }

  /**
   * Allows unencrypted connections, because the Docker network contains only this run's containers.
   */
  @Override
  public String settings() {
    return "security: {allowInsecure: true}\n";
  }

  /**
   * Wraps a Java command in {@code docker run}. The JVM options and the arguments are kept, but
   * Java and the class path come from the image.
   */
  @Override
  public List<String> command(String id, Path cluster, List<String> command) throws IOException {
    int classPath = command.indexOf("-cp");
    String container = name + "-" + id + "-" + ++started;
    newest.put(id, container);
    List<String> all = new ArrayList<>(List.of("docker", "run", "--rm", "--interactive"));
    all.addAll(List.of("--name", container, "--label", name, "--hostname", id));
    all.addAll(List.of("--network", name, "--ip", host(id), "--no-healthcheck"));
    all.addAll(Docker.asThisUser());
    all.addAll(List.of("--volume", cluster + ":" + cluster));
    for (Path path : seen) {
      all.addAll(List.of("--volume", path + ":" + path));
    }
    String options = String.join(" ", command.subList(1, classPath));
    all.addAll(List.of("--env", "CAIRN_JAVA_OPTS=" + options, Docker.IMAGE));
    all.addAll(command.subList(classPath + 3, command.size()));
    return all;
  }

  @Override
  public long pid(String id, long child) {
    String container = newest.getOrDefault(id, "");
    try {
      String pid = Docker.run("docker", "inspect", "--format", "{{.State.Pid}}", container);
      if (!pid.equals("0")) {
        pids.put(container, Long.parseLong(pid));
      }
    } catch (IOException gone) {
      // The container is gone, so return its last known process id.
    }
    return pids.getOrDefault(container, 0L);
  }

  private void closeAtEnd() {
    try {
      close();
    } catch (IOException e) {
      System.err.println(
          "chaos: the containers or the network " + name + " may not have been removed: " + e);
    }
  }

  @Override
  public void close() throws IOException {
    if (network.isPresent()) {
      network.get().close();
    }
    Docker.remove(name);
  }
}
