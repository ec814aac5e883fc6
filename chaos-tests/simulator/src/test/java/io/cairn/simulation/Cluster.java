package io.cairn.simulation;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.session.Dialer;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.HostPort;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobSpec;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** All processes, and what lies between them. */
final class Cluster {
  private final World world;
  private final Faults faults;
  private final Ailments ailments;
  private final Setup setup;
  private final List<String> pools = new ArrayList<>(List.of(Pools.DEFAULT));
  private final Often often;
  private final CopyFaults copyFaults;
  private final Ledger ledger;
  private final Network network;
  private final World.Life eternal = new World.Life();
  private final InMemoryBlobStore files = new InMemoryBlobStore();
  private final Map<String, SimCoordinator> coordinators = new TreeMap<>();
  private final Map<String, SimAgent> agents = new TreeMap<>();
  private final List<Wire> wires = new ArrayList<>();
  private final Map<String, Long> arrivals = new LinkedHashMap<>();
  private final List<String> founders = new ArrayList<>();
  private final Map<Long, Load> loads = new TreeMap<>();
  private final Map<String, Uploads.Index> indexes = new HashMap<>();
  private int wiresMade;

  /** The setting of the coordinators. It may be changed only before the cluster starts. */
  boolean selfHealing = true;

  Cluster(World world, int coordinatorCount, Drill.Plan drill, Often often) {
    this.world = world;
    this.often = often;
    this.ailments = new Ailments(world);
    this.faults = new Faults(world, drill == null);
    this.setup = Setup.draw(world, faults, drill, often);
    this.copyFaults = new CopyFaults(world, faults, drill == null);
    this.ledger = new Ledger(world, files, faults);
    this.network = new Network(world);
    for (int i = 1; i <= coordinatorCount; i++) {
      founders.add("c" + i);
    }
    founders.forEach(
        id -> {
          RaftDisk disk = RaftDisk.ofFounder(Voters.of(founders));
          coordinators.put(id, new SimCoordinator(id, this, disk));
        });
    for (int i = 1; i <= setup.zones().size(); i++) {
      agents.put(
          "a" + i,
          new SimAgent(
              "a" + i, setup.zones().get(i - 1), Pools.DEFAULT, setup.slots().get(i - 1), this));
    }
  }

  void start() {
    coordinators.values().forEach(SimCoordinator::start);
    agents.values().forEach(SimAgent::start);
  }

  /** After each event: threads that wait for news get their turn. */
  void pump() {
    for (SimCoordinator coordinator : coordinators.values()) {
      coordinator.pump();
    }
  }

  World world() {
    return world;
  }

  Faults faults() {
    return faults;
  }

  Ailments ailments() {
    return ailments;
  }

  Setup setup() {
    return setup;
  }

  CopyFaults copyFaults() {
    return copyFaults;
  }

  /** Returns the index of each uploaded snapshot, by the path of the segment that holds it. */
  Map<String, Uploads.Index> indexes() {
    return indexes;
  }

  Ledger ledger() {
    return ledger;
  }

  /** What is in the blob store, without its troubles. */
  InMemoryBlobStore files() {
    return files;
  }

  Network network() {
    return network;
  }

  World.Life eternal() {
    return eternal;
  }

  /** Those that serve; not those that were removed. */
  List<SimCoordinator> coordinators() {
    return coordinators.values().stream().filter(c -> !c.retired).toList();
  }

  /** A process with an empty disk, which waits to be added. */
  ClusterMember newcomer() {
    String id = "c" + (coordinators.size() + 1);
    SimCoordinator newcomer = new SimCoordinator(id, this, RaftDisk.inPlaceOfLost());
    coordinators.put(id, newcomer);
    newcomer.start();
    return member(id);
  }

  private static ClusterMember member(String id) {
    return new ClusterMember(id, SimGroup.address(id), new HostPort(id, 1), new HostPort(id, 3));
  }

  /** Starts an agent that has room for all jobs. */
  void addLargeAgent() {
    pools.forEach(pool -> addAgent(pool, Setup.PLENTY).start());
  }

  /** Adds two small agents in another pool, before the cluster starts. */
  void addSecondPool() {
    pools.add(PoolMoves.SECOND);
    for (int i = 0; i < 2; i++) {
      addAgent(PoolMoves.SECOND, 2 + world.random.nextInt(4));
    }
  }

  private SimAgent addAgent(String pool, int slots) {
    SimAgent agent = new SimAgent("a" + (agents.size() + 1), "", pool, slots, this);
    agents.put(agent.id, agent);
    return agent;
  }

  boolean hasPools() {
    return pools.size() > 1;
  }

  String anyPool() {
    return hasPools() ? pools.get(world.random.nextInt(pools.size())) : Pools.DEFAULT;
  }

  Collection<SimAgent> agents() {
    return agents.values();
  }

  SimAgent agent(AgentId id) {
    return agents.get(id.value());
  }

  /** Returns what becomes of a connection from a coordinator to an agent's data port. */
  ProbeResult probe(String coordinator, String agent) {
    if (network.isCut(coordinator, agent)) {
      world.count("probe of an agent that is cut off");
      return ProbeResult.SILENT;
    }
    if (agent.equals(setup.firewalled())) {
      world.count("probe of an agent behind a firewall");
      return ProbeResult.REFUSES;
    }
    return agents.get(agent).isAlive() ? ProbeResult.ACCEPTS : ProbeResult.REFUSES;
  }

  List<Wire> wires() {
    return wires;
  }

  Graph graph(JobSpec spec) {
    return Graph.of(RecordCodec.decode(JobGraph.class, spec.getGraph()));
  }

  /** What comes to a job. */
  Load load(long job) {
    return loads.computeIfAbsent(
        job, first -> setup.isGray() ? Load.CALM : Load.draw(world, often));
  }

  /** The coordinator that is ready to act, in the newest term; null when there is none. */
  SimCoordinator leader() {
    SimCoordinator newest = null;
    long newestTerm = 0;
    for (SimCoordinator coordinator : coordinators.values()) {
      if (coordinator.isReady()) {
        long term = coordinator.replica().leadership().readyTerm().orElseThrow().value();
        if (term > newestTerm) {
          newest = coordinator;
          newestTerm = term;
        }
      }
    }
    return newest;
  }

  /**
   * Whether a coordinator that lost its disk may join again: the others are up and follow one
   * leader, and no other one is about it.
   */
  boolean mayRebuild(String id) {
    SimCoordinator leader = leader();
    return leader != null
        && leader.hearsAllBut(id)
        && coordinators().stream().noneMatch(c -> !c.id.equals(id) && isRebuilding(c, leader));
  }

  /** Returns whether a new coordinator tells the leader that it may vote. */
  boolean mayVote(String leader, String id) {
    SimCoordinator asked = coordinators.get(id);
    return asked.isAlive() && !network.isCut(leader, id) && !asked.isRebuilding();
  }

  /** Whether all have their disks and what was on them. */
  boolean hasAllDisks() {
    SimCoordinator leader = leader();
    return coordinators().stream().noneMatch(c -> isRebuilding(c, leader));
  }

  /** One that waits to be added has nothing to get back. */
  private static boolean isRebuilding(SimCoordinator one, SimCoordinator leader) {
    return one.isRebuilding() && (leader == null || leader.voters().contains(one.id));
  }

  Membership membership(String self) {
    TreeSet<String> ids = new TreeSet<>(founders);
    ids.add(self);
    return new Membership(self, ids.stream().map(Cluster::member).toList());
  }

  List<String> sessionAddresses() {
    // Whoever removes the last founder must tell the agents of the new coordinators.
    boolean replaced = founders.stream().allMatch(id -> coordinators.get(id).isRetired());
    return (replaced ? coordinators.keySet() : founders).stream().map(id -> id + ":1").toList();
  }

  SimStore store(String id, World.Life life, Runnable die) {
    boolean agent = id.startsWith("a");
    return new SimStore(
        world,
        files,
        life,
        ledger,
        new SimStore.Trouble() {
          @Override
          public double failure() {
            boolean refused = !agent && ailments.has(id, Ailments.Ailment.HANGING_UPLOADS);
            return refused
                ? 1
                : ailments.storeFailure(id)
                    + (agent ? faults.agentStoreFailure() : faults.storeFailure());
          }

          @Override
          public double crash() {
            return agent ? faults.agentStoreCrash() : faults.storeCrash();
          }

          @Override
          public void die() {
            die.run();
          }
        });
  }

  Dialer dialer(String agent, World.Life life) {
    return (address, handler) -> {
      CompletableFuture<Void> opened = new CompletableFuture<>();
      String to = address.getHostString();
      long delay = network.isCut(agent, to) ? 1_000 * World.MILLI : world.delay(100, 4_000);
      world.after(
          delay,
          life,
          () -> {
            SimCoordinator target = coordinators.get(to);
            if (target == null || !target.isAlive() || network.isCut(agent, to)) {
              opened.completeExceptionally(new IOException("connection refused"));
              return;
            }
            opened.complete(null);
            wiresMade++;
            Wire wire =
                new Wire(
                    world,
                    wiresMade,
                    new Wire.Side<>(agent, life, handler),
                    new Wire.Side<>(to, target.life(), target.accept(agent)));
            wires.add(wire);
            wire.whenEnded(() -> wires.remove(wire));
            wire.open();
          });
      return opened;
    };
  }

  /** The process is dead: its connections end. */
  void cutAll(String id) {
    List.copyOf(wires).stream()
        .filter(wire -> wire.agent.equals(id) || wire.coordinator.equals(id))
        .forEach(Wire::cutNow);
    wires.removeIf(wire -> wire.agent.equals(id) || wire.coordinator.equals(id));
  }

  /** Nothing passes between two processes any more, and nobody is told. */
  void cut(String a, String b) {
    world.trace("net", "cut %s from %s", a, b);
    network.cut(a, b);
    wires.stream()
        .filter(
            wire ->
                (wire.agent.equals(a) && wire.coordinator.equals(b))
                    || (wire.agent.equals(b) && wire.coordinator.equals(a)))
        .forEach(Wire::fallSilent);
  }

  private SimAttempt attempt(Deploy deploy, int task) {
    SimAgent agent = agents.get(deploy.getPlaces(task).getAgentId());
    int region = deploy.getPlaces(task).getPart();
    SimAttempt attempt = agent == null ? null : agent.attempt(deploy.getJobId(), region);
    return attempt != null && attempt.attempt() == deploy.getAttempt() ? attempt : null;
  }

  /** Whether every task of the region has its state, so that channels can be connected. */
  boolean isPrepared(Deploy deploy, int region) {
    for (int task = 0; task < deploy.getPlacesCount(); task++) {
      SimAttempt attempt = attempt(deploy, task);
      if (deploy.getPlaces(task).getPart() == region
          && (attempt == null || !attempt.isPrepared())) {
        return false;
      }
    }
    return true;
  }

  /** Whether every task of its region runs, in the same attempt. */
  boolean isRunning(SimAttempt one) {
    Deploy deploy = one.deploy();
    for (int task = 0; task < deploy.getPlacesCount(); task++) {
      SimAttempt attempt = attempt(deploy, task);
      if (deploy.getPlaces(task).getPart() == one.region()
          && (attempt == null || !attempt.isRunning())) {
        return false;
      }
    }
    return true;
  }

  /** A buffer on its way to a task; first in first out per channel. */
  void send(Deploy deploy, SimChannel channel, ChannelBuffer buffer) {
    String name = channel.key().toString();
    long earliest = arrivals.getOrDefault(name, 0L) + 1;
    long at = Math.max(earliest, world.micros() + world.delay(50, 30 * World.MILLI));
    arrivals.put(name, at);
    world.after(
        at - world.micros(),
        eternal,
        () -> {
          SimAttempt attempt = attempt(deploy, channel.key().toTask());
          if (attempt != null) {
            attempt.arrived(channel, buffer);
          }
        });
  }

  /** An attempt's tasks on an agent are gone: their peers see the channels break. */
  void channelsBroke(SimAttempt gone) {
    for (SimAgent agent : agents.values()) {
      SimAttempt attempt = agent.attempt(gone.jobId(), gone.region());
      if (attempt != null && attempt != gone && attempt.attempt() == gone.attempt()) {
        attempt.later(world.delay(100, 5 * World.MILLI), attempt::peerGone);
      }
    }
  }
}
