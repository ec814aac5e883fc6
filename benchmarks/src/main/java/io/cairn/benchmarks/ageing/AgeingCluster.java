package io.cairn.benchmarks.ageing;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.LibraryRef;
import io.cairn.agent.Directories;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The processes of a run. Two coordinators and two agents live from its beginning to its end, so
 * they show what accumulates in a process. The third coordinator is killed again and again, and
 * further agents come and go. Only one thread may change the processes or the leader.
 */
final class AgeingCluster implements Closeable {
  /** The time limit of each wait. It allows for an overloaded machine. */
  static final Duration BOUND = Duration.ofMinutes(4);

  /** The coordinator that leads whenever a sample is taken. */
  static final String LEADER = "c1";

  static final String FOLLOWER = "c2";
  static final List<String> OLD_COORDINATORS = List.of(LEADER, FOLLOWER);
  static final List<String> OLD_AGENTS = List.of("a1", "a2");

  private static final String MORTAL = "c3";
  private static final int SLOTS = 48;

  private final LocalCluster processes;
  private final int heapMebibytes;
  private final Map<Class<?>, LibraryRef> libraries = new HashMap<>();
  private long leaderChanges;
  private int leaderKills;
  private int addedAgents;

  private AgeingCluster(LocalCluster processes, int heapMebibytes) {
    this.heapMebibytes = heapMebibytes;
    this.processes = processes;
  }

  static AgeingCluster start(int heapMebibytes, boolean keep)
      throws IOException, InterruptedException {
    ClusterPlan plan =
        ClusterPlan.small("cairn-ageing", ClusterPlan.Store.FILE, keep)
            .withAgents(OLD_AGENTS, SLOTS, List.of());
    LocalCluster processes = LocalCluster.create(plan, new Accelerated(heapMebibytes), step -> {});
    try {
      processes.start();
      return new AgeingCluster(processes, heapMebibytes);
    } catch (Throwable e) {
      processes.close();
      throw e;
    }
  }

  private static final class Accelerated extends Loopback {
    private final int heapMebibytes;

    Accelerated(int heapMebibytes) {
      this.heapMebibytes = heapMebibytes;
    }

    /**
     * A heap of a fixed size can be subtracted from the resident memory. The last option keeps a
     * full collection from leaving garbage in place, which would count as live.
     */
    @Override
    public List<String> command(String id, Path cluster, List<String> command) {
      List<String> changed = new ArrayList<>(command);
      changed.addAll(
          changed.indexOf("-cp"),
          List.of(
              "-Xms" + heapMebibytes + "m",
              "-Xmx" + heapMebibytes + "m",
              "-XX:+AlwaysPreTouch",
              "-XX:MarkSweepDeadRatio=0"));
      return changed;
    }

    /**
     * Periodic work is more frequent, as the events are. The long timeouts keep a busy machine from
     * restarting the jobs that are to grow old. A killed process is noticed by its closed port.
     */
    @Override
    public String patience() {
      return """
          agentLeaseMillis: 60000
          orphanSweepSeconds: 30
          raft: {electionTimeoutMillis: 3000, snapshotIntervalSeconds: 10}
          """;
    }

    @Override
    public Map<String, String> environment(String id) {
      return Map.of("MALLOC_ARENA_MAX", "2"); // bin/cairn sets it too.
    }
  }

  LocalCluster processes() {
    return processes;
  }

  /** Returns the heap of each process, which is resident from the start. */
  int heapMebibytes() {
    return heapMebibytes;
  }

  /** Returns a client that repeats a request through a failover. Any thread may use it. */
  AdminClient admin() {
    return processes.admin().retryingFor(BOUND);
  }

  /** Creates a directory for the input or the output of jobs. */
  Path directory(String name) throws IOException {
    return Files.createDirectories(processes.directory().resolve(name));
  }

  /** Uploads the jar that has a class, once. */
  LibraryRef uploadLibraryOf(Class<?> member) throws IOException, InterruptedException {
    LibraryRef library = libraries.get(member);
    if (library == null) {
      String name = member.getSimpleName() + ".jar";
      Path jar = JobJar.withLibraries(directory("libraries").resolve(name), member);
      library = new LibraryRef(admin().uploadLibrary(jar).sha256(), name);
      libraries.put(member, library);
    }
    return library;
  }

  long leaderChanges() {
    return leaderChanges;
  }

  int leaderKills() {
    return leaderKills;
  }

  int addedAgents() {
    return addedAgents;
  }

  /** Transfers the leadership to the next coordinator. */
  void changeLeader() {
    List<String> all = processes.coordinators();
    lead(all.get((all.indexOf(leader()) + 1) % all.size()));
  }

  /** Transfers the leadership to this coordinator, unless it has it already. */
  void lead(String id) {
    if (leader().equals(id)) {
      return;
    }
    Await.until(
        BOUND,
        () -> {
          if (!leader().equals(id)) {
            var unused = admin().transferLeadershipTo(id);
          }
          return leader().equals(id);
        },
        () -> id + " does not become the leader");
    leaderChanges++;
  }

  private String leader() {
    return Leaders.await(BOUND, processes.admin(), processes.coordinators());
  }

  /**
   * Kills a leader and starts it again. Returns the processor time that the new process has needed
   * until it was ready.
   */
  Duration killLeader() {
    lead(MORTAL);
    processes.kill(MORTAL);
    Leaders.await(BOUND, processes.admin(), OLD_COORDINATORS);
    leaderChanges++;
    leaderKills++;
    processes.restart(MORTAL);
    Await.until(BOUND, () -> processes.ready(MORTAL), () -> processes.described(List.of(MORTAL)));
    return processes.child(MORTAL).processorTime();
  }

  /** Starts an agent with an id that the cluster has never seen, and returns that id. */
  String addAgent() throws IOException {
    String id = "new-" + ++addedAgents;
    processes.startAddedAgent(id);
    Agents.awaitState(BOUND, admin(), id, "REGISTERED");
    return id;
  }

  /** Kills an added agent for good. Every second one is left in the cluster's list of agents. */
  void loseAgent(String id) throws IOException, InterruptedException {
    processes.kill(id);
    Agents.awaitState(BOUND, admin(), id, "LOST");
    if (addedAgents % 2 == 0) {
      var unused = admin().removeAgent(id);
    }
    Directories.delete(processes.dataDir(id));
  }

  /** Returns the processor time of the processes that are never restarted. */
  Duration processorTime() {
    return Stream.concat(OLD_COORDINATORS.stream(), OLD_AGENTS.stream())
        .map(id -> processes.child(id).processorTime())
        .reduce(Duration.ZERO, Duration::plus);
  }

  @Override
  public void close() throws IOException {
    processes.close();
  }
}
