package io.cairn.chaos;

import io.cairn.admin.AdminClient;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.api.JobBuilder;
import io.cairn.cli.client.AdminClients;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.process.FreePorts;
import io.cairn.process.HostPort;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Coordinators without agents, in processes whose failpoints a test can arm while they run. Only
 * one thread may use an instance.
 */
final class CoordinatorProcesses implements JobHandle.Cluster, AutoCloseable {
  static final Duration BOUND = Duration.ofSeconds(60);

  /** These timeouts are so long that a busy moment of the machine replaces nobody. */
  private static final String UNHURRIED =
      """
      agentLeaseMillis: 8000
      raft: {electionTimeoutMillis: 1000}
      """;

  private static final Duration CALL_BOUND = Duration.ofSeconds(5);
  private static final Duration START_BOUND = Duration.ofMinutes(5);
  private static final String ANY_JAR = "0123456789abcdef".repeat(4);

  private final Path root;
  private final String blobStore;
  private final String settings;
  private final List<Integer> ports = new ArrayList<>();
  private final List<ChildProcess> processes = new ArrayList<>();
  private AdminClient admin;

  /** The ports of a coordinator, in the order of the configuration. */
  enum Port {
    RAFT(0),
    SESSION(1),
    ADMIN(2);

    private final int place;

    Port(int place) {
      this.place = place;
    }
  }

  private CoordinatorProcesses(Path root, String blobStore, String settings) {
    this.root = root;
    this.blobStore = blobStore;
    this.settings = settings;
  }

  static CoordinatorProcesses start(Path root, int size, String blobStore) throws Exception {
    return start(root, size, blobStore, UNHURRIED);
  }

  /** Starts coordinators that have these lines of configuration besides their addresses. */
  static CoordinatorProcesses start(Path root, int size, String blobStore, String settings)
      throws Exception {
    CoordinatorProcesses cluster = new CoordinatorProcesses(root, blobStore, settings);
    cluster.ports.addAll(FreePorts.find(size * Port.values().length));
    cluster.admin =
        AdminClients.of(IntStream.range(0, size).mapToObj(cluster::adminAddress).toList());
    try {
      for (int i = 0; i < size; i++) {
        cluster.processes.add(cluster.launch(i));
      }
      for (ChildProcess process : cluster.processes) {
        process.awaitReady(START_BOUND);
      }
      cluster.awaitServing();
      return cluster;
    } catch (Exception | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  int port(int member, Port port) {
    return ports.get(member * Port.values().length + port.place);
  }

  InetSocketAddress address(int member, Port port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port(member, port));
  }

  List<String> sessions() {
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < processes.size(); i++) {
      addresses.add("127.0.0.1:" + port(i, Port.SESSION));
    }
    return addresses;
  }

  private ChildProcess launch(int member) throws IOException {
    int size = ports.size() / Port.values().length;
    StringBuilder text = new StringBuilder();
    text.append("id: c").append(member + 1).append('\n');
    text.append("dataDir: ").append(directory(member)).append("\nbootstrap: true\nmembers:\n");
    for (int i = 0; i < size; i++) {
      text.append("  - id: c").append(i + 1).append('\n');
      for (Port port : Port.values()) {
        text.append("    ").append(port.name().toLowerCase(java.util.Locale.ROOT));
        text.append(": \"127.0.0.1:").append(port(i, port)).append("\"\n");
      }
    }
    text.append("blobStore: ").append(blobStore).append('\n').append(settings);
    Path config = root.resolve("c" + (member + 1) + ".yaml");
    Files.writeString(config, text);
    return Jvm.ofCairn()
        .quick(192)
        .launch(ArmedCoordinator.class, config.toString())
        .start("c" + (member + 1), log(member));
  }

  private Path directory(int member) {
    return root.resolve("c" + (member + 1));
  }

  private Path log(int member) {
    return root.resolve("c" + (member + 1) + ".log");
  }

  /** Returns the lines of a coordinator's log. */
  List<String> logLines(int member) throws IOException {
    return Files.readAllLines(log(member));
  }

  List<HistoryEvent> history(int member) throws IOException {
    return HistoryReader.read(directory(member).resolve("history.jsonl"));
  }

  int size() {
    return processes.size();
  }

  /** Replaces a coordinator's plan of failpoints. */
  void arm(int member, String plan) throws IOException {
    processes.get(member).tell(plan);
    processes.get(member).awaitLine("armed", BOUND);
  }

  /** Waits until the process has ended by itself, and returns its exit code. */
  int awaitEnd(int member) throws IOException {
    return processes.get(member).awaitExitCode(BOUND);
  }

  /** Kills a process with SIGKILL, and waits until it has ended. */
  void kill(int member) throws InterruptedException {
    processes.get(member).kill();
  }

  /** Pauses a process with SIGSTOP. */
  void pause(int member) throws Exception {
    processes.get(member).signal(Signal.STOP);
  }

  /** Resumes a paused process. */
  void resume(int member) throws Exception {
    processes.get(member).signal(Signal.CONT);
  }

  void restart(int member) throws IOException {
    processes.set(member, launch(member));
    processes.get(member).awaitReady(START_BOUND);
  }

  /** Waits until every coordinator answers a linearizable read. */
  void awaitServing() {
    for (int member = 0; member < processes.size(); member++) {
      AdminClient alone = AdminClients.of(List.of(adminAddress(member)));
      Await.answer(BOUND, alone::jobs, "c" + (member + 1) + " serves");
    }
  }

  /** Waits until there is a leader, and returns its index among the members. */
  int leader() {
    return Integer.parseInt(currentLeader().id().substring(1)) - 1;
  }

  /** Waits until there is a leader, and returns its term. */
  long term() {
    return currentLeader().term();
  }

  private ClusterInfo.Leader currentLeader() {
    return Await.answer(BOUND, () -> Leaders.current(admin), "a leader");
  }

  HostPort adminAddress(int member) {
    return new HostPort("127.0.0.1", port(member, Port.ADMIN));
  }

  @Override
  public AdminClient admin() {
    return admin;
  }

  /**
   * Submits a job that is only a source and has no jar, so only a {@link SteppedAgent} can run it.
   */
  JobHandle submit(String name, int tasks, Map<String, Long> settings) {
    var source = new GraphInfo.Operator("in", "SOURCE", tasks, false, 0);
    JobCode code = new JobCode(ANY_JAR, "x.Job", Map.of(), List.of());
    GraphInfo graph = new GraphInfo(List.of(source), List.of(), JobBuilder.DEFAULT_KEY_GROUPS);
    Map<String, Long> all = new HashMap<>(settings);
    all.put("intervalMillis", 0L);
    // A slow command is not also sent to a second coordinator, because tests count the leader's
    // steps.
    return JobHandle.submit(
        () -> admin.within(CALL_BOUND), new JobRequest(name, code, graph, all, Restore.FRESH));
  }

  @Override
  public void close() {
    processes.forEach(ChildProcess::kill);
  }
}
