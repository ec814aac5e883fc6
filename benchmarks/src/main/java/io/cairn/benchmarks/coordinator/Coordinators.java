package io.cairn.benchmarks.coordinator;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.cli.client.AdminClients;
import io.cairn.process.FreePorts;
import io.cairn.process.HostPort;
import io.cairn.process.ParentWatch;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs three coordinator processes for a benchmark. They use the default settings, keep their data
 * under one directory, and use a local directory as the blob store. This class is not thread-safe.
 */
final class Coordinators implements AutoCloseable {
  static final int REPLICAS = 3;
  private static final Duration READY_BOUND = Duration.ofSeconds(60);
  private static final Duration STOP_BOUND = Duration.ofSeconds(10);

  private static final int PORTS_EACH = 3;

  private final Path directory;
  private final BenchPlan plan;
  private final List<Integer> ports;

  /**
   * The prefix of the coordinators' IP addresses. An address is this prefix followed by the
   * coordinator's number. If the prefix is empty, all coordinators use the loopback address.
   */
  private final String network;

  private final List<ChildProcess> processes = new ArrayList<>();

  private Coordinators(Path directory, BenchPlan plan, List<Integer> ports, String network) {
    this.network = network;
    this.directory = directory;
    this.plan = plan;
    this.ports = ports;
  }

  /**
   * Starts the coordinators, and waits until all of them are ready for requests.
   *
   * @param directory the data directory, which must be empty or missing
   * @param raft additional settings for the {@code raft} section of the configuration, in YAML flow
   *     style; empty for the defaults
   * @param network the prefix of the coordinators' IP addresses; empty for the loopback address
   */
  static Coordinators start(Path directory, BenchPlan plan, String raft, String network)
      throws IOException, InterruptedException {
    Files.createDirectories(directory.resolve("store"));
    Coordinators all =
        new Coordinators(directory, plan, FreePorts.find(REPLICAS * PORTS_EACH), network);
    boolean done = false;
    try {
      for (int i = 0; i < REPLICAS; i++) {
        Files.createDirectories(all.data(i));
        Files.writeString(all.config(i), all.yaml(i, raft));
        all.processes.add(all.launch(i));
      }
      for (ChildProcess process : all.processes) {
        process.awaitReady(READY_BOUND);
      }
      done = true;
      return all;
    } finally {
      if (!done) {
        all.close();
      }
    }
  }

  private String yaml(int self, String raft) {
    StringBuilder yaml = new StringBuilder(512);
    yaml.append("id: c").append(self + 1).append("\ndataDir: \"").append(data(self));
    yaml.append("\"\nbootstrap: true\nmembers:\n");
    for (int i = 0; i < REPLICAS; i++) {
      yaml.append("  - id: c").append(i + 1).append('\n');
      yaml.append("    raft: \"").append(address(i, 0)).append("\"\n");
      yaml.append("    session: \"").append(address(i, 1)).append("\"\n");
      yaml.append("    admin: \"").append(address(i, 2)).append("\"\n");
    }
    yaml.append("blobStore: \"").append(directory.resolve("store").toUri()).append("\"\n");
    if (!network.isEmpty()) {
      yaml.append("security: {allowInsecure: true}\n");
    }
    if (!raft.isEmpty()) {
      yaml.append("raft: {").append(raft).append("}\n");
    }
    return yaml.toString();
  }

  private ChildProcess launch(int index) throws IOException {
    List<String> own = new ArrayList<>();
    plan.options().forEach(option -> own.add(option.replace("%i", "c" + (index + 1))));
    own.add(0, "-D" + ParentWatch.PROPERTY + "=" + ParentWatch.STDIN);
    String cairn = Path.of(System.getProperty("cairn.home"), "bin", "cairn").toString();
    List<String> command = new ArrayList<>(plan.launcher());
    command.addAll(List.of(cairn, "coordinator", "--config", config(index).toString()));
    return Launch.of(command.toArray(String[]::new))
        .with(
            Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "CAIRN_JAVA_OPTS",
                String.join(" ", own)))
        .start("c" + (index + 1), log(index));
  }

  private Path config(int index) {
    return directory.resolve("c" + (index + 1) + ".yaml");
  }

  private Path data(int index) {
    return directory.resolve("c" + (index + 1));
  }

  /** Returns the file that receives a coordinator's standard error output. */
  Path log(int index) {
    return directory.resolve("c" + (index + 1) + ".log");
  }

  private HostPort address(int index, int which) {
    String host = network.isEmpty() ? "127.0.0.1" : network + (index + 1);
    return new HostPort(host, ports.get(index * PORTS_EACH + which));
  }

  List<String> sessions() {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < REPLICAS; i++) {
      all.add(address(i, 1).toString());
    }
    return all;
  }

  HostPort admin(int index) {
    return address(index, 2);
  }

  /** Returns an admin client that knows all three coordinators. */
  AdminClient client() {
    return AdminClients.of(List.of(admin(0), admin(1), admin(2)));
  }

  ChildProcess process(int index) {
    return processes.get(index);
  }

  /** Returns the CPU time that all coordinators together have used. */
  Duration cpu() {
    return processes.stream()
        .map(ChildProcess::processorTime)
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the current leader, determined by a linearizable read. */
  Leader leader() throws InterruptedException {
    ClusterInfo.Leader leader = client().within(READY_BOUND).cluster().leader();
    if (leader == null) {
      throw new IllegalStateException("the cluster names no leader");
    }
    return new Leader(Integer.parseInt(leader.id().substring(1)) - 1, leader.term());
  }

  /** A leader's index among the coordinators, and its term. */
  record Leader(int index, long term) {}

  void kill(int index) {
    processes.get(index).kill();
  }

  /**
   * Restarts a killed coordinator with its existing data, and waits until it is ready for requests.
   */
  void restart(int index) throws IOException, InterruptedException {
    processes.set(index, launch(index));
    processes.get(index).awaitReady(READY_BOUND);
  }

  @Override
  public void close() {
    processes.forEach(process -> process.stop(STOP_BOUND));
  }
}
