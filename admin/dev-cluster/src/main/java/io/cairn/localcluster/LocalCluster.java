package io.cairn.localcluster;

import io.cairn.admin.AdminClient;
import io.cairn.agent.Directories;
import io.cairn.cli.hdfs.EmbeddedHdfsMain;
import io.cairn.process.HostPort;
import io.cairn.process.history.HistoryWriter;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import io.cairn.process.text.VisibleText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs coordinators, agents and their blob store as child processes on this machine. The children
 * end when this process ends, even if this process is killed. {@link #close} stops them and removes
 * the cluster's directory.
 *
 * <p>Only one thread may start, kill and restart processes. Any thread may call {@code close}, and
 * it may be called more than once. That is needed because a shutdown hook calls it too.
 */
public final class LocalCluster implements JobHandle.Cluster, Closeable {
  private static final Duration STOP_BOUND = Duration.ofSeconds(5);
  private static final int HDFS_HEAP_MIB = 192;
  private static final int COORDINATOR_HEAP_MIB = 256;
  private static final String STORE = "hdfs";

  private final ClusterPlan plan;
  private final Surroundings surroundings;
  private final ScratchDirectory directory;
  private final Consumer<String> progress;
  private final StartWatch watch;
  private final Map<String, NodeConfigs.Member> members = new LinkedHashMap<>();
  private final Map<String, NodeConfigs.Worker> workers = new LinkedHashMap<>();
  private final Map<String, ChildProcess> children = new LinkedHashMap<>();
  private ClusterSecurity guard = ClusterSecurity.NONE;
  private String store = "";
  private volatile Map<String, String> hadoop = NodeConfigs.HADOOP;
  private boolean closed;
  private volatile boolean interrupted;
  private volatile @Nullable AdminClient admin;

  private LocalCluster(
      ClusterPlan plan,
      Surroundings surroundings,
      ScratchDirectory directory,
      Consumer<String> progress) {
    this.plan = plan;
    this.surroundings = surroundings;
    this.directory = directory;
    this.progress = progress;
    this.watch = new StartWatch(this::all, progress);
  }

  private synchronized List<ChildProcess> all() {
    return List.copyOf(children.values());
  }

  /**
   * Creates the cluster's directory and chooses its ports, without starting any process. Also
   * registers a shutdown hook that calls {@link #close}.
   *
   * @param progress receives a message for the user at each step of starting and stopping the
   *     cluster
   */
  public static LocalCluster create(ClusterPlan plan, Consumer<String> progress)
      throws IOException {
    return create(plan, Surroundings.loopback(), progress);
  }

  /**
   * Works like {@link #create(ClusterPlan, Consumer)}, but with custom addresses and environments
   * for the processes.
   */
  public static LocalCluster create(
      ClusterPlan plan, Surroundings surroundings, Consumer<String> progress) throws IOException {
    plan.store().checkUsable();
    ScratchDirectory directory = ScratchDirectory.create(plan.name() + "-", plan.keep());
    LocalCluster cluster = new LocalCluster(plan, surroundings, directory, progress);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::interrupt, "cluster-close"));
    for (String sub : List.of("config", "logs", "tmp", "store")) {
      Files.createDirectories(directory.path().resolve(sub));
    }
    cluster.guard = ClusterSecurity.create(plan, directory.path());
    for (String id : plan.coordinators()) {
      cluster.members.put(id, NodeConfigs.Member.of(id, surroundings.ofCoordinator(id)));
    }
    for (String id : plan.agents()) {
      long limit = plan.uploadBytesPerSecond().getOrDefault(id, 0L);
      cluster.workers.put(
          id, new NodeConfigs.Worker(id, surroundings.ofAgent(id), limit, plan.slots()));
    }
    return cluster;
  }

  /**
   * Starts all processes, and returns when all of them are ready.
   *
   * @throws ChildFailedException if a process does not start; the caller must still close the
   *     cluster
   */
  public void start() throws IOException, InterruptedException {
    Optional<String> root = StoreRoot.withoutServer(plan, directory.path(), hadoop);
    startOn(root.isPresent() ? root.get() : startHdfs());
  }

  /**
   * Works like {@link #start}, but uses an existing blob store.
   *
   * @param root the root of the store; it must not belong to another cluster
   */
  public void startOn(String root) throws IOException, InterruptedException {
    store = root;
    startNodes();
  }

  /**
   * Starts a new cluster with empty disks, at the addresses of the plan. All coordinators and
   * agents must have ended.
   *
   * @param root the root of the new cluster's store
   */
  public void startAfresh(String root) throws IOException, InterruptedException {
    for (String id : Stream.concat(members.keySet().stream(), workers.keySet().stream()).toList()) {
      Directories.delete(dataDir(id));
    }
    members.keySet().retainAll(plan.coordinators());
    admin = null;
    startOn(root);
  }

  /**
   * Starts all coordinators and agents at once, which saves time on a busy machine. The order does
   * not matter, because an agent waits until there is a leader.
   */
  private void startNodes() throws InterruptedException {
    progress.accept(
        "starting "
            + plan.coordinators().size()
            + " coordinators and "
            + plan.agents().size()
            + " agents");
    plan.coordinators().forEach(this::startCoordinator);
    plan.agents().forEach(this::startAgent);
    List<String> nodes = new ArrayList<>(plan.coordinators());
    nodes.addAll(plan.agents());
    watch.await(() -> nodes.stream().filter(id -> !child(id).ready()).toList(), "serve");
    // Wait for all agents to register. Otherwise a job would be placed only on the agents that
    // registered first.
    watch.await(this::unregistered, "register");
  }

  private List<String> unregistered() {
    List<String> ids = new ArrayList<>(plan.agents());
    if (!ids.isEmpty()) {
      ids.removeAll(RegisteredAgents.of(admin()));
    }
    return ids;
  }

  private String startHdfs() throws IOException, InterruptedException {
    progress.accept("starting HDFS (a NameNode and a DataNode)");
    List<String> args = List.of(directory.path().resolve("store").toString());
    ChildProcess hdfs =
        launch(STORE, Jvm.quickStart(HDFS_HEAP_MIB), EmbeddedHdfsMain.class.getName(), args);
    watch.await(() -> hdfs.ready() ? List.of() : List.of(STORE), "serve");
    return hdfs.readyLine().orElseThrow().substring("ready ".length()) + "/cairn";
  }

  /**
   * Starts an additional coordinator with an empty log, and returns without waiting for it. The
   * coordinator waits until it is added to the cluster.
   *
   * @return the coordinator's advertised Raft, session and admin addresses
   */
  public List<HostPort> startAddedCoordinator(String id) throws IOException {
    NodeConfigs.Member added = NodeConfigs.Member.of(id, surroundings.ofCoordinator(id));
    members.put(id, added);
    admin = null;
    startCoordinator(id);
    return added.addresses().stream().map(Surroundings.Address::advertised).toList();
  }

  /** Starts an agent that is not in the plan, and returns without waiting for it. */
  public void startAddedAgent(String id) throws IOException {
    workers.put(id, new NodeConfigs.Worker(id, surroundings.ofAgent(id), 0, plan.slots()));
    startAgent(id);
  }

  private void startCoordinator(String id) {
    NodeConfigs.Member self = member(id);
    List<NodeConfigs.Member> all = List.copyOf(members.values());
    String yaml =
        plan.coordinators().contains(id)
            ? NodeConfigs.coordinator(self, all, dataDir(id), store)
            : NodeConfigs.addedCoordinator(self, all, dataDir(id), store);
    yaml += NodeConfigs.hadoop(store, hadoop);
    startNode(
        "coordinator", id, Jvm.quickStart(COORDINATOR_HEAP_MIB), yaml + surroundings.patience());
  }

  /** Limits the uploads of an agent from its next start on. The value 0 lifts the limit. */
  public void limitUploads(String id, long bytesPerSecond) {
    workers.computeIfPresent(
        id, (same, old) -> new NodeConfigs.Worker(id, old.data(), bytesPerSecond, old.slots()));
  }

  private void startAgent(String id) {
    NodeConfigs.Worker self = Objects.requireNonNull(workers.get(id), () -> "no agent " + id);
    String yaml = NodeConfigs.agent(self, List.copyOf(members.values()), dataDir(id), store);
    yaml += NodeConfigs.hadoop(store, hadoop);
    if (plan.pools().containsKey(id)) {
      yaml += "pool: " + NodeConfigs.quoted(plan.pools().get(id)) + "\n";
    }
    List<String> own = new ArrayList<>(plan.agentOptions());
    own.replaceAll(option -> option.replace("{agent}", id));
    own.add("-XX:-ExitOnOutOfMemoryError"); // bin/cairn also sets this option for agents.
    startNode("agent", id, own, yaml + surroundings.agentSettings());
  }

  private void startNode(String role, String id, List<String> jvm, String yaml) {
    Path config = config(id);
    try {
      Files.createDirectories(dataDir(id));
      guard.tls().ifPresent(tls -> tls.reachedBy(hosts(id)));
      Files.writeString(config, yaml + guard.sections(role, id) + surroundings.settings());
      List<String> args = List.of(role, "--config", config.toString());
      ChildProcess node = launch(id, jvm, "io.cairn.cli.CairnMain", args);
      surroundings.started(id, node.pid());
    } catch (IOException e) {
      throw new ChildFailedException(id + " cannot be started: " + e, List.of());
    }
  }

  private List<String> hosts(String id) {
    NodeConfigs.Worker worker = workers.get(id);
    List<Surroundings.Address> addresses =
        worker == null ? member(id).addresses() : List.of(worker.data());
    return addresses.stream()
        .flatMap(each -> Stream.of(each.bind().host(), each.advertised().host()))
        .toList();
  }

  private synchronized ChildProcess launch(
      String name, List<String> jvm, String main, List<String> args) throws IOException {
    if (closed) {
      throw new IOException("the cluster is being closed");
    }
    Path scratch = directory.path().resolve("tmp");
    List<String> command = Jvm.ofCluster(scratch).with(jvm).command(main, args);
    ChildProcess child =
        Launch.of(surroundings.command(name, directory.path(), command))
            .inOwnSession()
            .with(surroundings.environment(name))
            .start(name, log(name));
    children.put(name, child);
    return child;
  }

  /**
   * Kills a process with SIGKILL, and waits until it has ended. The name is the id of a coordinator
   * or an agent, or {@code hdfs} for the HDFS process.
   */
  public void kill(String name) {
    child(name).kill();
  }

  /** Sends a signal to a process. The name has the same meaning as in {@link #kill}. */
  public void signal(String name, Signal signal) throws IOException, InterruptedException {
    child(name).signal(signal);
  }

  /**
   * Restarts a killed coordinator or agent with its old data, and returns without waiting for it.
   */
  public void restart(String id) {
    if (members.containsKey(id)) {
      startCoordinator(id);
    } else {
      startAgent(id);
    }
  }

  /**
   * Returns whether a started or restarted process is ready.
   *
   * @throws ChildFailedException if the process has ended
   */
  public boolean ready(String name) {
    ChildProcess child = child(name);
    if (!child.alive()) {
      throw new ChildFailedException(child.endedTooEarly(), List.of());
    }
    return child.ready();
  }

  /** Returns the names of the processes that have ended and have not been restarted. */
  @Override
  public synchronized List<String> dead() {
    return children.values().stream()
        .filter(child -> !child.alive())
        .map(ChildProcess::name)
        .toList();
  }

  /**
   * Describes the named processes for an error message. For each process, the text says whether it
   * is alive, and gives the last lines of its log.
   */
  public String described(List<String> names) {
    return names.stream().map(name -> child(name).described()).collect(Collectors.joining());
  }

  /** Returns the last lines of a process's log, for an error message. */
  public List<String> lastWords(String name) {
    return child(name).tail();
  }

  /** Returns the root of the blob store, as a URI. */
  public String store() {
    return store;
  }

  /** Returns the settings for reading the store with Hadoop's client. */
  public Map<String, String> hadoopSettings() {
    return hadoop;
  }

  /** Replaces those settings, for the processes that start from now on. */
  public void useHadoopSettings(Map<String, String> settings) {
    hadoop = settings;
  }

  /** Returns the directory that contains all files of the cluster. */
  public Path directory() {
    return directory.path();
  }

  /** Returns the ids of the coordinators in the plan. */
  public List<String> coordinators() {
    return plan.coordinators();
  }

  /** Returns the ids of the agents. */
  public List<String> agents() {
    return plan.agents();
  }

  /** Returns the process id of each process, by name. */
  public synchronized Map<String, Long> pids() {
    Map<String, Long> pids = new LinkedHashMap<>();
    children.forEach((name, child) -> pids.put(name, child.pid()));
    return pids;
  }

  /** Returns the data directory of a coordinator or an agent. */
  public Path dataDir(String id) {
    return surroundings.dataDir(id, directory.path().resolve(id));
  }

  /** Returns the configuration file of a coordinator or an agent. */
  public Path config(String id) {
    return directory.path().resolve("config").resolve(id + ".yaml");
  }

  /** Returns the log file of a process. A restarted process appends to the same file. */
  public Path log(String name) {
    return directory.path().resolve("logs").resolve(name + ".log");
  }

  /**
   * Returns the file in which a coordinator or an agent logs structured events, such as elections
   * and acks.
   */
  public Path history(String id) {
    return dataDir(id).resolve(HistoryWriter.FILE_NAME);
  }

  /** Returns the addresses on which the coordinators serve the admin API. */
  public List<HostPort> adminAddresses() {
    return members.keySet().stream().map(this::adminAddress).toList();
  }

  /** Returns the address on which this coordinator serves the admin API. */
  public HostPort adminAddress(String coordinator) {
    return member(coordinator).admin().bind();
  }

  /** Returns the addresses on which the coordinators listen for agents. */
  public List<HostPort> sessionAddresses() {
    return members.values().stream().map(each -> each.session().bind()).toList();
  }

  /**
   * Returns the cluster's certificate authority, or an empty result if the cluster does not use
   * TLS.
   */
  public Optional<ClusterTls> tls() {
    return guard.tls();
  }

  /**
   * Returns the cluster's tokens and secrets, or an empty result if the cluster does not
   * authenticate its clients.
   */
  public Optional<ClusterAccess> access() {
    return guard.access();
  }

  /**
   * Returns a client for this cluster's admin API. The client has the admin role. Callers share one
   * client, because each new one has its own threads and connections.
   */
  @Override
  public AdminClient admin() {
    AdminClient known = admin;
    if (known == null) {
      known = guard.client(adminAddresses());
      admin = known;
    }
    return known;
  }

  /**
   * Stops the coordinators and agents, kills HDFS, and removes the directory. Later calls do
   * nothing.
   */
  @Override
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    List<ChildProcess> nodes = new ArrayList<>(children.values());
    nodes.stream().filter(child -> !child.name().equals(STORE)).forEach(ChildProcess::terminate);
    long deadline = System.nanoTime() + STOP_BOUND.toNanos();
    for (ChildProcess child : nodes) {
      long left = Math.max(0, deadline - System.nanoTime());
      if (child.name().equals(STORE) || !child.awaitEnd(Duration.ofNanos(left))) {
        child.kill();
      }
    }
    directory.close();
  }

  /**
   * Returns whether this process is shutting down. In that case, its child processes are expected
   * to end.
   */
  public boolean interrupted() {
    return interrupted;
  }

  private void interrupt() {
    try {
      if (!closed()) {
        interrupted = true;
        progress.accept("interrupted: stopping every process");
      }
      close();
    } catch (IOException e) {
      System.err.println(VisibleText.of("cairn: " + directory.path() + " cannot be removed: " + e));
    }
  }

  private synchronized boolean closed() {
    return closed;
  }

  /** Returns the process with this name. */
  public synchronized ChildProcess child(String name) {
    ChildProcess child = children.get(name);
    if (child == null) {
      throw new IllegalArgumentException(
          "no process '" + name + "'; there are " + children.keySet());
    }
    return child;
  }

  private NodeConfigs.Member member(String id) {
    return Objects.requireNonNull(members.get(id), () -> "no coordinator " + id);
  }
}
