package io.cairn.chaos;

import io.cairn.admin.answer.AgentInfo;
import io.cairn.chaos.cluster.Gates;
import io.cairn.chaos.workload.LedgerAudit;
import io.cairn.chaos.workload.RecordLedger;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Three coordinators and two agents in processes of their own. Each agent has {@link Gates} at all
 * of {@link Gates#OF_AGENTS}. Only one thread may use an instance.
 */
final class GatedCluster implements AutoCloseable {
  private static final List<String> AGENTS = List.of("a1", "a2");
  private static final int PLACEMENTS = 5;

  private final LocalCluster cluster;
  private final Gates gates;

  private GatedCluster(LocalCluster cluster, Gates gates) {
    this.cluster = cluster;
    this.gates = gates;
  }

  /**
   * Starts the processes.
   *
   * @param store the URI of the blob store, or an empty string for a temporary directory
   * @param directory the directory for the gates' files
   */
  static GatedCluster start(String name, String store, Path directory) throws Exception {
    Gates gates = new Gates(directory, Gates.OF_AGENTS);
    ClusterPlan plan =
        gates.addTo(ClusterPlan.small(name, ClusterPlan.Store.FILE, false).withStoreAt(store));
    GatedCluster gated =
        new GatedCluster(LocalCluster.create(plan, Unhurried.of(plan), System.out::println), gates);
    try {
      gates.watch(gated.cluster);
      gated.cluster.start();
      return gated;
    } catch (Exception | AssertionError e) {
      gated.close();
      throw e;
    }
  }

  LocalCluster processes() {
    return cluster;
  }

  Gates gates() {
    return gates;
  }

  /**
   * Kills an agent and restarts it on the same disk, without the coordinators declaring it lost.
   * They are paused until it is ready, so that its lease does not end. Its old data port stays open
   * until it has registered, because a closed port would prove its death.
   */
  void restartInTime(String agent) throws IOException, InterruptedException {
    AgentInfo old = cluster.admin().agent(agent).orElseThrow();
    for (String coordinator : cluster.coordinators()) {
      pause(coordinator);
    }
    try (ServerSocket oldPort = new ServerSocket()) {
      try {
        cluster.kill(agent);
        oldPort.bind(new InetSocketAddress(old.host(), old.port()));
        gates.openAll();
        cluster.restart(agent);
        Await.until(FlightDelaysRun.BOUND, () -> cluster.ready(agent), () -> agent + " serves");
      } finally {
        for (String coordinator : cluster.coordinators()) {
          cluster.signal(coordinator, Signal.CONT);
        }
      }
      Await.until(
          FlightDelaysRun.BOUND,
          () -> cluster.admin().agent(agent).orElseThrow().incarnation() > old.incarnation(),
          () -> agent + " registers again");
    }
  }

  /** Pauses a process with SIGSTOP. */
  void pause(String name) throws IOException, InterruptedException {
    cluster.signal(name, Signal.STOP);
  }

  String leader() {
    return Leaders.await(FlightDelaysRun.BOUND, cluster.admin(), cluster.coordinators());
  }

  List<String> followers() {
    List<String> followers = new ArrayList<>(cluster.coordinators());
    followers.remove(leader());
    return followers;
  }

  /** Waits until every process is ready. */
  void awaitWhole() {
    for (String name : Stream.concat(cluster.coordinators().stream(), AGENTS.stream()).toList()) {
      Await.until(FlightDelaysRun.BOUND, () -> cluster.ready(name), () -> name + " serves");
    }
  }

  /** Submits a {@link RecordLedger} whose first instances are on a1 and whose second ones on a2. */
  LedgerRun submit(String name) throws Exception {
    return submit(name, 1);
  }

  /** Submits one job with this many copies of the ledger, on any agents. */
  LedgerRun submit(String name, int copies) throws Exception {
    awaitWhole();
    Agents.awaitRegistered(FlightDelaysRun.BOUND, cluster.admin(), AGENTS.size());
    for (int tried = 1; tried <= PLACEMENTS; tried++) {
      String unique = name + "-" + tried;
      Path files = Files.createDirectories(cluster.directory().resolve("ledgers").resolve(unique));
      LedgerRun run = LedgerRun.submit(this, unique, files, copies);
      if (copies > 1
          || (run.job().agentOf("ledger", 0).equals("a1")
              && run.job().agentOf("ledger", 1).equals("a2"))) {
        return run;
      }
      // An agent that has just been started again was not known by its new incarnation.
      LedgerAudit unused = run.drain();
    }
    throw new AssertionError("in " + PLACEMENTS + " tries no job was spread over both agents");
  }

  @Override
  public void close() throws IOException {
    gates.openAll();
    cluster.close();
  }
}
