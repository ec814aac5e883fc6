package io.cairn.cli.cluster;

import io.cairn.cli.admin.AdminClient;
import io.cairn.cli.hdfs.EmbeddedHdfsMain;
import io.cairn.process.HostPort;
import io.cairn.process.VisibleText;
import io.cairn.process.history.HistoryWriter;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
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

/**
 * Coordinators, agents and their store as child processes on the loopback address. The children end
 * with this process, however it ends; {@link #close} ends them and removes the directory.
 *
 * <p>One thread starts, kills and restarts; {@code close} may be called from any thread, twice too
 * (a shutdown hook calls it).
 */
public final class LocalCluster implements Closeable {
  private static final Duration STOP_BOUND = Duration.ofSeconds(5);
  private static final int HDFS_HEAP_MIB = 192;
  private static final int COORDINATOR_HEAP_MIB = 256;
  private static final int AGENT_HEAP_MIB = 384;
  private static final String STORE = "hdfs";

  private final ClusterPlan plan;
  private final Surroundings surroundings;
  private final ScratchDirectory directory;
  private final Consumer<String> progress;
  private final StartWatch watch;
  private final Map<String, NodeConfigs.Member> members = new LinkedHashMap<>();
  private final Map<String, NodeConfigs.Worker> workers = new LinkedHashMap<>();
  private final Map<String, ChildProcess> children = new LinkedHashMap<>();
  private ClusterGuard guard = ClusterGuard.NONE;
  private String store = "";
  private boolean closed;
  private volatile boolean interrupted;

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
   * Makes the directory and chooses ports; nothing is started yet. From here on {@link #close} is
   * also called when this process is told to end.
   *
   * @param progress is told in a line what is being done
   */
  public static LocalCluster create(ClusterPlan plan, Consumer<String> progress)
      throws IOException {
    return create(plan, Surroundings.loopback(), progress);
  }

  /** The same in other surroundings. */
  public static LocalCluster create(
      ClusterPlan plan, Surroundings surroundings, Consumer<String> progress) throws IOException {
    plan.store().checkTemporaryDirectory();
    ScratchDirectory directory = ScratchDirectory.create(plan.name() + "-", plan.keep());
    LocalCluster cluster = new LocalCluster(plan, surroundings, directory, progress);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::interrupt, "cluster-close"));
    for (String sub : List.of("config", "logs", "tmp", "store")) {
      Files.createDirectories(directory.path().resolve(sub));
    }
    cluster.guard = ClusterGuard.create(plan, directory.path());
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
   * Starts everything, and returns when every process serves.
   *
   * @throws ChildFailedException when one does not start; the caller closes
   */
  public void start() throws IOException, InterruptedException {
    startStore();
    startNodes();
  }

  /**
   * As {@link #start}, with a blob store that is there already.
   *
   * @param root of the store, which no other cluster owns
   */
  public void startOn(String root) throws IOException, InterruptedException {
    store = root;
    startNodes();
  }

  /** All at once: an agent waits for a leader anyway, and a busy machine lets each take long. */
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
    // Before, a job would be placed on those agents alone that came first.
    watch.await(this::unregistered, "register");
  }

  private List<String> unregistered() {
    List<String> ids = new ArrayList<>(plan.agents());
    if (!ids.isEmpty()) {
      ids.removeAll(RegisteredAgents.of(admin()));
    }
    return ids;
  }

  private void startStore() throws IOException, InterruptedException {
    if (!plan.storeAt().isEmpty()) {
      store = plan.storeAt();
      try {
        StoreTrial.run(store);
      } catch (IOException e) {
        throw new ChildFailedException(String.valueOf(e.getMessage()), List.of());
      }
      return;
    }
    if (plan.store() == ClusterPlan.Store.FILE) {
      // Through a URI: a blank in the path must be written as %20.
      store = "file://" + directory.path().resolve("store").toUri().getRawPath();
      store = store.endsWith("/") ? store.substring(0, store.length() - 1) : store;
      return;
    }
    progress.accept("starting HDFS (a NameNode and a DataNode)");
    List<String> args = List.of(directory.path().resolve("store").toString());
    ChildProcess hdfs =
        launch(STORE, Jvm.quickStart(HDFS_HEAP_MIB), EmbeddedHdfsMain.class.getName(), args);
    watch.await(() -> hdfs.ready() ? List.of() : List.of(STORE), "serve");
    store = hdfs.readyLine().orElseThrow().substring("ready ".length()) + "/cairn";
  }

  /**
   * Starts a further coordinator with an empty log, which waits until it is added to the cluster;
   * returns without waiting.
   *
   * @return its Raft, session and admin address, as the others call them
   */
  public List<HostPort> startAddedCoordinator(String id) throws IOException {
    NodeConfigs.Member added = NodeConfigs.Member.of(id, surroundings.ofCoordinator(id));
    members.put(id, added);
    startCoordinator(id);
    return added.addresses().stream().map(Surroundings.Address::advertised).toList();
  }

  private void startCoordinator(String id) {
    NodeConfigs.Member self = member(id);
    List<NodeConfigs.Member> all = List.copyOf(members.values());
    String yaml =
        plan.coordinators().contains(id)
            ? NodeConfigs.coordinator(self, all, dataDir(id), store)
            : NodeConfigs.addedCoordinator(self, all, dataDir(id), store);
    startNode(
        "coordinator", id, Jvm.quickStart(COORDINATOR_HEAP_MIB), yaml + surroundings.patience());
  }

  private void startAgent(String id) {
    NodeConfigs.Worker self = Objects.requireNonNull(workers.get(id), () -> "no agent " + id);
    String yaml = NodeConfigs.agent(self, List.copyOf(members.values()), dataDir(id), store);
    List<String> jvm = plan.agentJvm().isEmpty() ? Jvm.quickStart(AGENT_HEAP_MIB) : plan.agentJvm();
    List<String> own = new ArrayList<>(jvm);
    own.replaceAll(option -> option.replace("{agent}", id));
    own.add("-XX:-ExitOnOutOfMemoryError"); // as bin/cairn does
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

  /** SIGKILL for a coordinator, an agent or {@code hdfs}; returns when it is gone. */
  public void kill(String name) {
    child(name).kill();
  }

  /** Sends a signal to a coordinator, an agent or {@code hdfs}. */
  public void signal(String name, Signal signal) throws IOException, InterruptedException {
    child(name).signal(signal);
  }

  /** Starts a killed coordinator or agent again, with its data; returns without waiting. */
  public void restart(String id) {
    if (members.containsKey(id)) {
      startCoordinator(id);
    } else {
      startAgent(id);
    }
  }

  /**
   * True when a process, started or restarted, serves.
   *
   * @throws ChildFailedException when it ended before it was ready
   */
  public boolean ready(String name) {
    ChildProcess child = child(name);
    if (!child.alive()) {
      throw new ChildFailedException(child.endedTooEarly(), List.of());
    }
    return child.ready();
  }

  /** The names of processes that ended although nobody killed them here or restarted them. */
  public synchronized List<String> dead() {
    return children.values().stream()
        .filter(child -> !child.alive())
        .map(ChildProcess::name)
        .toList();
  }

  /** Whether each of these processes lives, and the last lines of its log, for a message. */
  public String described(List<String> names) {
    return names.stream().map(name -> child(name).described()).collect(Collectors.joining());
  }

  /** The last lines of a process's log, for a message. */
  public List<String> lastWords(String name) {
    return child(name).tail();
  }

  /** The root of the blob store, as a URI. */
  public String store() {
    return store;
  }

  /** Settings for reading the store with Hadoop's client. */
  public Map<String, String> hadoopSettings() {
    return NodeConfigs.HADOOP;
  }

  /** Where everything lies. */
  public Path directory() {
    return directory.path();
  }

  /** Ids of the coordinators. */
  public List<String> coordinators() {
    return plan.coordinators();
  }

  /** Ids of the agents. */
  public List<String> agents() {
    return plan.agents();
  }

  /** Process ids by name. */
  public synchronized Map<String, Long> pids() {
    Map<String, Long> pids = new LinkedHashMap<>();
    children.forEach((name, child) -> pids.put(name, child.pid()));
    return pids;
  }

  /** Where a coordinator or agent keeps its data. */
  public Path dataDir(String id) {
    return surroundings.dataDir(id, directory.path().resolve(id));
  }

  /** The configuration of a coordinator or agent. */
  public Path config(String id) {
    return directory.path().resolve("config").resolve(id + ".yaml");
  }

  /** The log of a process, over all its starts. */
  public Path log(String name) {
    return directory.path().resolve("logs").resolve(name + ".log");
  }

  /** The event history of a coordinator or agent. */
  public Path history(String id) {
    return dataDir(id).resolve(HistoryWriter.FILE_NAME);
  }

  /** Where the coordinators' admin APIs listen. */
  public List<HostPort> adminAddresses() {
    return members.keySet().stream().map(this::adminAddress).toList();
  }

  /** Where the admin API of this coordinator listens. */
  public HostPort adminAddress(String coordinator) {
    return member(coordinator).admin().bind();
  }

  /** Where the coordinators listen for agents. */
  public List<HostPort> sessionAddresses() {
    return members.values().stream().map(each -> each.session().bind()).toList();
  }

  /** Its authority, if it speaks TLS. */
  public Optional<ClusterTls> tls() {
    return guard.tls();
  }

  /** Its people and secrets, if it asks for them. */
  public Optional<ClusterAccess> access() {
    return guard.access();
  }

  /** A client of this cluster that may do everything. */
  public AdminClient admin() {
    return guard.client(adminAddresses());
  }

  /** Ends every process, agents first, and removes the directory. Further calls do nothing. */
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

  /** True when this process was told to end: that its children end now is no failure of theirs. */
  public boolean interrupted() {
    return interrupted;
  }

  private void interrupt() {
    try {
      if (!closed()) {
        interrupted = true;
        progress.accept("told to end: stopping every process");
      }
      close();
    } catch (IOException e) {
      System.err.println(VisibleText.of("cairn: " + directory.path() + " cannot be removed: " + e));
    }
  }

  private synchronized boolean closed() {
    return closed;
  }

  /** One of its processes by name. */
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
