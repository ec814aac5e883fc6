package io.cairn.chaos.cluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.NewMember;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.servers.Servers;
import io.cairn.chaos.nemesis.Cluster;
import io.cairn.chaos.nemesis.Need;
import io.cairn.cli.client.AdminClients;
import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.cli.hdfs.HdfsProcesses;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.HostPort;
import io.cairn.process.launch.Signal;
import io.cairn.servers.MemoryS3;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a chaos run starts and injects faults into. Its coordinators and agents are
 * local processes or containers, depending on the {@link Backend}. This class also owns the HDFS
 * servers, Kafka and PostgreSQL, if the run needs them.
 */
public final class ChaosCluster implements Cluster, JobHandle.Cluster, AutoCloseable {
  public static final Duration BOUND = Duration.ofMinutes(2);

  private static final int SLOTS = 24;
  private static final String S3_ROOT = "s3a://" + MemoryS3.BUCKET + "/cairn";
  private static final Duration REPLACED_WITHIN = Duration.ofSeconds(90);

  private final LocalCluster processes;
  private final Backend backend;
  private final Gates gates;
  private final @Nullable HdfsProcesses hdfs;
  private final @Nullable MemoryS3 s3;
  private final String firstRoot;

  /** The observers read this map while the run changes it. */
  private final Map<String, List<HostPort>> members = new ConcurrentSkipListMap<>();

  private final List<String> everStarted = new ArrayList<>();
  private final Set<String> damagedFiles = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Servers servers;
  private volatile AdminClient admin;
  private int addedCount;
  private int losses;

  private ChaosCluster(
      LocalCluster processes,
      Backend backend,
      Gates gates,
      @Nullable HdfsProcesses hdfs,
      @Nullable MemoryS3 s3) {
    this.s3 = s3;
    this.firstRoot = processes.store();
    this.processes = processes;
    this.backend = backend;
    this.gates = gates;
    this.hdfs = hdfs;
    this.admin = processes.admin();
  }

  /**
   * Starts the cluster and the servers that the plan needs.
   *
   * @param directory a new directory, which will hold the servers' data and the files of the {@link
   *     Gates}
   * @throws IllegalArgumentException if this machine cannot provide what the plan needs
   */
  public static ChaosCluster start(
      Path directory, ChaosClusterPlan chaosPlan, Consumer<String> progress) throws Exception {
    Backend backend =
        chaosPlan.inContainers()
            ? ContainerBackend.of(chaosPlan, directory)
            : ProcessBackend.of(chaosPlan, directory);
    return start(directory, chaosPlan, backend, progress);
  }

  /** Starts the cluster on the given backend, which is closed with the cluster. */
  public static ChaosCluster start(
      Path directory, ChaosClusterPlan chaosPlan, Backend backend, Consumer<String> progress)
      throws Exception {
    List<String> names = chaosPlan.agentNames();
    HdfsProcesses hdfs = null;
    MemoryS3 s3 = chaosPlan.store() == StoreKind.S3 ? MemoryS3.start() : null;
    LocalCluster processes = null;
    try {
      if (chaosPlan.store() == StoreKind.HDFS) {
        progress.accept("starting HDFS");
        hdfs =
            chaosPlan.needs().contains(Need.HDFS_PAIR)
                ? HdfsPair.launch(directory.resolve("hdfs"), Map.of())
                : backend.startHdfs(directory.resolve("hdfs"));
      }
      Gates gates = new Gates(directory.resolve("gates"), Gates.OF_AGENTS);
      ClusterPlan plan =
          ClusterPlan.small("cairn-chaos", ClusterPlan.Store.FILE, false)
              .withCoordinators(chaosPlan.coordinatorNames())
              .withAgents(names, SLOTS, List.of())
              .withStoreAt(hdfs != null ? hdfs.uri() + "/cairn" : s3 != null ? S3_ROOT : "");
      if (backend.hasGates()) {
        gates.addToCoordinators();
        plan = gates.addTo(plan);
      }
      processes = LocalCluster.create(plan, backend, progress);
      if (hdfs != null) {
        processes.useHadoopSettings(hdfs.clientSettings());
      } else if (s3 != null) {
        processes.useHadoopSettings(s3.client());
      }
      gates.watch(processes);
      processes.start();
      ChaosCluster cluster = new ChaosCluster(processes, backend, gates, hdfs, s3);
      cluster.learnMembers();
      if (chaosPlan.needs().contains(Need.SERVERS)) {
        progress.accept("starting Kafka and PostgreSQL");
        cluster.servers = Servers.start(directory, chaosPlan.seed());
      }
      return cluster;
    } catch (Exception | AssertionError e) {
      if (processes != null) {
        processes.close();
      }
      backend.close();
      if (hdfs != null) {
        hdfs.close();
      }
      if (s3 != null) {
        s3.close();
      }
      throw e;
    }
  }

  private void learnMembers() {
    List<ClusterInfo.Member> all =
        Await.value(
            BOUND,
            () -> admin.cluster().members(),
            found -> found.size() == processes.coordinators().size(),
            "all coordinators become members");
    for (ClusterInfo.Member member : all) {
      members.put(
          member.id(),
          Stream.of(member.raft(), member.session(), member.admin()).map(HostPort::parse).toList());
    }
    everStarted.addAll(members.keySet());
    admin = AdminClients.of(adminAddresses());
  }

  /**
   * Replaces the cluster with a new one that has empty disks and a new root in the same store. All
   * coordinators and agents must have ended.
   */
  public void startAfresh() throws IOException, InterruptedException {
    losses++;
    processes.startAfresh(firstRoot + "-" + losses);
    members.clear();
    everStarted.clear();
    admin = processes.admin();
    learnMembers();
  }

  /** Returns the gates, with which the harness makes a process wait at a failpoint. */
  public Gates gates() {
    return gates;
  }

  /** Returns the directory that holds each process's log, data and history of events. */
  public Path home() {
    return processes.directory();
  }

  /** Returns the root URI of the blob store. Open it with {@link #hadoopSettings}. */
  public String store() {
    return processes.store();
  }

  public Map<String, String> hadoopSettings() {
    return hdfs == null && s3 == null ? Map.of() : processes.hadoopSettings();
  }

  @Override
  public BlobStore openStore() throws IOException {
    return BlobStores.open(URI.create(store()), hadoopSettings());
  }

  @Override
  public Set<String> damagedFiles() {
    return damagedFiles;
  }

  /** Returns every coordinator that is or has been a member. */
  public List<String> everCoordinators() {
    return List.copyOf(everStarted);
  }

  @Override
  public Path history(String process) {
    return processes.history(process);
  }

  /** Returns the names of the processes that have exited without being killed by the harness. */
  @Override
  public List<String> dead() {
    return processes.dead();
  }

  /** Returns the admin addresses of the current members. These addresses bypass network faults. */
  public List<HostPort> adminAddresses() {
    return members.keySet().stream().map(processes::adminAddress).toList();
  }

  @Override
  public List<String> coordinators() {
    return List.copyOf(members.keySet());
  }

  @Override
  public List<String> agents() {
    return processes.agents();
  }

  @Override
  public List<String> stores() {
    return hdfs == null ? List.of() : hdfs.servers();
  }

  @Override
  public String leader() {
    return Await.value(BOUND, () -> admin.cluster().leaderId(), id -> !id.isEmpty(), "a leader");
  }

  @Override
  public long pid(String name) {
    if (hdfs != null && stores().contains(name)) {
      return hdfs.pid(name);
    }
    return backend.pid(name, processes.pids().getOrDefault(name, 0L));
  }

  @Override
  public Path directory(String name) {
    return processes.dataDir(name);
  }

  @Override
  public List<HostPort> addresses(String coordinator) {
    return members.getOrDefault(coordinator, List.of());
  }

  @Override
  public void kill(String name) throws Exception {
    if (hdfs != null && stores().contains(name)) {
      hdfs.kill(name);
      return;
    }
    if (backend.pid(name, processes.child(name).pid()) != processes.child(name).pid()) {
      // The child process is only the Docker client. Kill the process in the container, and wait
      // until the client has noticed.
      ProcessHandle.of(pid(name)).ifPresent(ProcessHandle::destroyForcibly);
      Await.until(BOUND, () -> !processes.child(name).alive(), () -> name + " is gone");
    }
    processes.kill(name);
  }

  @Override
  public void stop(String name) throws Exception {
    ProcessHandle process =
        ProcessHandle.of(pid(name))
            .orElseThrow(() -> new IOException(name + " is not running, so it cannot be stopped"));
    process.destroy();
    try {
      var unused = process.onExit().get(BOUND.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new IOException(
          name + " is still running " + BOUND.toSeconds() + " s after SIGTERM", e);
    }
    kill(name); // This waits until the process has been reaped.
  }

  @Override
  public void start(String name) throws Exception {
    if (hdfs != null && stores().contains(name)) {
      hdfs.start(name);
    } else {
      processes.restart(name);
    }
  }

  @Override
  public void pause(String name) throws Exception {
    Signal.STOP.send(pid(name));
  }

  @Override
  public void resume(String name) throws Exception {
    Signal.CONT.send(pid(name));
  }

  @Override
  public void awaitServing(String name) throws Exception {
    if (hdfs != null && stores().contains(name)) {
      hdfs.awaitWritable();
    } else {
      awaitReady(name);
      Path rebuilding = directory(name).resolve("raft").resolve("rebuilding");
      Await.until(
          BOUND,
          () -> !Files.exists(rebuilding), // A replica does not vote while it is being rebuilt.
          () -> name + " has been rebuilt from the other members");
    }
  }

  private void awaitReady(String name) {
    Await.until(BOUND, () -> processes.ready(name), () -> name + " serves");
  }

  @Override
  public boolean serves(String name) {
    return exitCode(name).isEmpty() && processes.ready(name);
  }

  @Override
  public OptionalInt exitCode(String name) {
    return processes.child(name).exitCode();
  }

  @Override
  public List<String> log(String name) throws IOException {
    byte[] bytes = Files.readAllBytes(home().resolve("logs").resolve(name + ".log"));
    return new String(bytes, StandardCharsets.UTF_8).lines().toList();
  }

  @Override
  public String replace(String removed) throws Exception {
    addedCount++;
    String added = "c" + (processes.coordinators().size() + addedCount);
    List<HostPort> addresses = processes.startAddedCoordinator(added);
    awaitReady(added);
    NewMember member =
        new NewMember(
            added,
            addresses.get(0).toString(),
            addresses.get(1).toString(),
            addresses.get(2).toString());
    Await.value(
        REPLACED_WITHIN,
        () -> admin.replaceMember(removed, member),
        Accepted.Membership::done,
        added + " replaces " + removed);
    members.remove(removed);
    members.put(added, addresses);
    everStarted.add(added);
    admin = AdminClients.of(adminAddresses());
    // Kill the removed member, which would keep running if it never learned of its removal.
    processes.kill(removed);
    awaitServing(added);
    return added;
  }

  @Override
  public Optional<String> held() {
    return gates.held();
  }

  @Override
  public void openGates() throws IOException {
    gates.openAll();
  }

  @Override
  public Optional<HdfsPair> hdfsPair() {
    return hdfs instanceof HdfsPair pair ? Optional.of(pair) : Optional.empty();
  }

  @Override
  public AdminClient admin() {
    return admin;
  }

  @Override
  public AdminClient admin(List<String> coordinators) {
    return AdminClients.of(coordinators.stream().map(processes::adminAddress).toList());
  }

  @Override
  public Optional<FaultNetwork> network() {
    return backend.network();
  }

  @Override
  public Optional<FakeClock> clock(String coordinator) {
    return backend.clock(coordinator);
  }

  @Override
  public Optional<SmallDisk> disk(String name) {
    return backend.disk(name);
  }

  @Override
  public Optional<Servers> servers() {
    return Optional.ofNullable(servers);
  }

  @Override
  public void close() throws IOException {
    gates.remove();
    processes.close();
    if (servers != null) {
      servers.close();
    }
    backend.close();
    if (hdfs != null) {
      hdfs.close();
    }
    if (s3 != null) {
      s3.close();
    }
  }
}
