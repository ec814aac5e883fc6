package io.cairn.coordinator.app;

import io.cairn.coordinator.admin.AdminServer;
import io.cairn.coordinator.admin.FullDiskServer;
import io.cairn.coordinator.admin.Observation;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.loop.LeaderLoop;
import io.cairn.coordinator.leader.loop.LeaderSettings;
import io.cairn.coordinator.leader.store.OpenFileWatch;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.leader.store.StoreClaim;
import io.cairn.coordinator.leader.store.StoreThreads;
import io.cairn.coordinator.metrics.JobMeters;
import io.cairn.coordinator.metrics.ReplicaMeters;
import io.cairn.coordinator.metrics.SessionMeters;
import io.cairn.coordinator.metrics.TimedProposals;
import io.cairn.coordinator.replication.DirectoryLock;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.SuspendableLeader;
import io.cairn.coordinator.replication.node.JraftReplicatedState;
import io.cairn.coordinator.scaling.Autoscaler;
import io.cairn.coordinator.session.SessionServer;
import io.cairn.coordinator.session.SessionSettings;
import io.cairn.process.FaultHandler;
import io.cairn.process.StartPace;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.logging.LogFile;
import io.cairn.process.logging.QueuedLog;
import io.cairn.process.metrics.Metrics;
import io.cairn.process.threads.Daemons;
import io.cairn.process.tls.CertificateRenewal;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.Tls;
import io.cairn.process.tls.TlsSettings;
import io.cairn.protocol.channel.TlsEngines;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running coordinator, which consists of a Raft replica and all components that use the replica.
 * One thread starts the coordinator, and another thread may close it.
 */
final class Coordinator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);

  /** The started components, which are closed in the reverse order of their start. */
  private final Deque<AutoCloseable> components = new ArrayDeque<>();

  private final EssentialThreads essential = new EssentialThreads();
  private @Nullable Running running;

  /** What is needed to stop in good order. */
  private record Running(Cluster cluster, AdminServer admin) {}

  private Coordinator() {}

  /**
   * Starts all components.
   *
   * @param removed receives a message for the operator when this coordinator has been removed from
   *     the cluster
   * @throws io.cairn.process.config.ConfigException when an address is in use, or the directory or
   *     the blob store cannot be used
   * @throws ReplicaStartException if the data on the disk cannot be used
   * @throws IOException when the event history cannot be opened
   */
  static Coordinator start(CoordinatorConfig config, FaultHandler faults, Consumer<String> removed)
      throws ReplicaStartException, IOException, InterruptedException {
    config.requireSafeAddresses();
    PortCheck.check(config);
    Coordinator coordinator = new Coordinator();
    boolean started = false;
    try {
      coordinator.startComponents(
          config, new DiskFailureNotice(faults, DiskFailureNotice.LONGEST), removed);
      started = true;
      return coordinator;
    } finally {
      if (!started) {
        coordinator.close();
      }
    }
  }

  /** Starts only the server that says that this coordinator's disk is full. */
  static Coordinator withFullDisk(CoordinatorConfig config)
      throws IOException, InterruptedException {
    config.requireSafeAddresses();
    Coordinator waiting = new Coordinator();
    try {
      var unused =
          waiting.opened(FullDiskServer.start(config.bind().admin(), waiting.openTls(config)));
      return waiting;
    } catch (IOException | RuntimeException e) {
      waiting.close();
      throw e;
    }
  }

  private void startComponents(
      CoordinatorConfig config, DiskFailureNotice faults, Consumer<String> removed)
      throws ReplicaStartException, IOException, InterruptedException {
    DirectoryLock unused = opened(lock(config));
    Optional<Tls> tls = openTls(config);
    if (config.security().tokens().isPresent()) {
      components.push(config.security().tokens().get().keepRevocationsIn(config.dataDir()));
    }
    components.push(config.security().followFiles());
    BlobStore blobs = opened(openStore(config));
    JraftReplicatedState replica = opened(replica(config, tls, faults));
    CoordinatorHistory history =
        opened(CoordinatorHistory.open(config.dataDir(), config.self().id()));
    startReplica(config, replica, history);

    Metrics metrics = opened(Metrics.ofThisProcess());
    metrics.countDropped(QueuedLog::dropped, history::dropped);
    replica.watchWith(essential);
    components.push(essential.start(metrics));
    tls.ifPresent(own -> metrics.certificateEnds(own::expires));
    tls.ifPresent(own -> metrics.authorityEnds(own::authorityExpires));
    StoreClaim claim =
        new StoreClaim(replica, blobs, config.blobStore(), config.dataDir(), System::nanoTime);
    SuspendableLeader leader =
        SuspendableLeader.of(replica, config.self().id(), !claim.fit().mayLead());
    ReplicatedState timed = new TimedProposals(leader, metrics.registry());
    Cluster cluster =
        new Cluster(timed, replica.group(), replica.members(), config.formatLevel())
            .withBlobStore(config.blobStore());
    Path directory = config.replication().directory();
    ReplicaMeters.register(metrics, timed, cluster.group(), directory, cluster.ages()::of);
    JobMeters.register(metrics, timed::state);
    LiveProgress progress = new LiveProgress();
    AgentLiveness liveness = new AgentLiveness(System::nanoTime);
    liveness.startedSlower(StartPace.timesSlower());
    Leading leading = new Leading(timed, blobs, claim, progress, metrics, tls);
    startLeading(config, leading, liveness, faults);
    AdminServer admin = startAdmin(config, cluster, leading);
    faults.notifyWith(admin::reportFailedDisk);
    running = new Running(cluster, admin);
    boolean bootstrap = config.replication().bootstrap();
    Membership membership = config.replication().membership();
    ExecutorService answers = Executors.newSingleThreadExecutor(Daemons.named("peer-answers"));
    components.push(answers::shutdownNow);
    PeerClient peers =
        new PeerClient(
            answers, tls, AdminAccess.of(config.security(), config.self().admin().host()));
    components.push(new MembershipWatch(cluster, membership, peers, bootstrap, removed).start());
    components.push(new StoreWatch(replica, leader, claim, admin.probes().store(), peers).start());
    var agents = new SicknessWatch.Agents(progress.health(), liveness);
    components.push(
        new SicknessWatch(cluster, admin.probes(), peers, history, faults, agents)
            .start(config.selfHealing()));
    components.push(new FormatWatch(cluster, liveness, peers, faults).start());
  }

  /**
   * The objects that are shared by the leader's loop, the server for the agents' sessions, and the
   * HTTP server.
   */
  private record Leading(
      ReplicatedState replica,
      BlobStore blobs,
      StoreClaim claim,
      LiveProgress progress,
      Metrics metrics,
      Optional<Tls> tls) {}

  private Optional<Tls> openTls(CoordinatorConfig config) throws IOException, InterruptedException {
    if (config.tls().isEmpty()) {
      return Optional.empty();
    }
    TlsSettings settings = config.tls().get();
    CertificateRenewal renewal =
        config.authority().isPresent() ? config.authority().get().obtain(settings) : null;
    Tls tls = opened(Tls.open(settings));
    if (renewal == null) {
      tls.watch();
    } else {
      components.push(renewal.start(tls));
    }
    return Optional.of(tls);
  }

  /** Returns the TLS engines for connections with this kind of peer. */
  private static Optional<TlsEngines> engines(Optional<Tls> tls, Peers peers) {
    return tls.map(
        live ->
            new TlsEngines(
                () -> live.serverEngine(peers),
                (host, port) -> live.clientEngine(peers, host, port)));
  }

  private void startLeading(
      CoordinatorConfig config, Leading components, AgentLiveness liveness, FaultHandler faults) {
    long leaseMillis = config.agentLease().toMillis();
    long shortestMillis = config.shortestAgentLease().toMillis();
    LeaderLoop loop =
        opened(
            new LeaderLoop(
                components.replica(),
                components.blobs(),
                StoreThreads.start(),
                liveness,
                new LeaderSettings(
                    leaseMillis,
                    config.longestAgentLease().toMillis(),
                    shortestMillis,
                    config.selfHealing()),
                System::nanoTime));
    loop.ask(components.progress());
    loop.reportTo(components.progress().deletions());
    loop.publishOn(components.progress().copies(), components.progress().health());
    loop.watchWith(essential);
    loop.start(faults);
    this.components.push(new Autoscaler(components.progress().tasks()).start(components.replica()));
    SessionServer sessions =
        opened(
            new SessionServer(
                components.replica(),
                config.replication().membership(),
                liveness,
                components.progress(),
                new SessionSettings(leaseMillis)
                    .shortestLease(shortestMillis)
                    .adaptedLease(loop::leaseMillis)
                    .claimed(components.claim()::isSettled)
                    .provenBy(config.security().agentSecret().map(file -> file::keys)),
                faults));
    SessionMeters.register(components.metrics(), sessions::load, loop::leaseMillis);
    startSessions(config, sessions, engines(components.tls(), Peers.AGENTS));
    sessions.watchWith(essential);
  }

  private AdminServer startAdmin(CoordinatorConfig config, Cluster cluster, Leading components) {
    OrphanSweep orphans = opened(new OrphanSweep(cluster.replica(), components.blobs()));
    orphans.startEvery(config.orphanSweep().toMillis());
    var unused = opened(new OpenFileWatch(cluster.replica(), components.blobs()));
    LogFile audit =
        opened(
            LogFile.open("audit." + config.self().id(), config.dataDir().resolve("audit.jsonl")));
    AdminServer admin =
        opened(
            new AdminServer(
                new AdminServer.Entrance(
                    config.bind().admin(),
                    components.tls(),
                    AdminAccess.of(config.security(), config.self().admin().host()),
                    config.authority().flatMap(OwnAuthority::forAgents),
                    config.pathPrefix()),
                cluster,
                new AdminServer.Stores(
                    components.blobs(),
                    root -> BlobStores.open(root, config.hadoop()),
                    Optional.of(config.dataDir()),
                    components.claim()::fit),
                orphans,
                components.progress(),
                new Observation(components.metrics(), audit::write, essential)));
    try {
      admin.start();
    } catch (IOException e) {
      throw config.faults().address("admin", String.valueOf(e.getMessage()));
    }
    return admin;
  }

  /**
   * Creates the replica. The replica never bootstraps a cluster by itself. {@link MembershipWatch}
   * does that, after asking the other members whether a cluster already exists.
   */
  private static JraftReplicatedState replica(
      CoordinatorConfig config, Optional<Tls> tls, FaultHandler faults) {
    return new JraftReplicatedState(
        config.replication().waiting(),
        config.bind().raft(),
        engines(tls, Peers.COORDINATORS),
        faults);
  }

  /**
   * Locks the data directory. This must happen before the event history is opened. Otherwise two
   * processes could write to the same history file.
   */
  private static DirectoryLock lock(CoordinatorConfig config) {
    try {
      return DirectoryLock.take(config.dataDir());
    } catch (ReplicaStartException e) {
      throw config.faults().top("dataDir", String.valueOf(e.getMessage()));
    }
  }

  /** Opens the blob store without contacting it, so this fails only for an invalid address. */
  private static BlobStore openStore(CoordinatorConfig config) {
    try {
      BlobStores.clearUploads(config.dataDir());
      return BlobStores.openPrivate(config.blobStore(), config.hadoop());
    } catch (IOException | IllegalArgumentException e) {
      throw config.faults().top("blobStore", config.blobStore() + ": " + e.getMessage());
    }
  }

  private static void startReplica(
      CoordinatorConfig config, JraftReplicatedState replica, CoordinatorHistory history)
      throws ReplicaStartException {
    history.watch(replica);
    replica.mayRefuse(config.refuseEntries(), history.appliedBefore());
    try {
      replica.start();
    } catch (ReplicaStartException e) {
      throw translated(config, e);
    }
  }

  /**
   * Returns the exception unchanged, unless the configuration is at fault. In that case, throws a
   * configuration error that names the file, line and key.
   */
  private static ReplicaStartException translated(
      CoordinatorConfig config, ReplicaStartException e) {
    String what = String.valueOf(e.getMessage());
    return switch (e.reason()) {
      case DIRECTORY_IN_USE -> throw config.faults().top("dataDir", what);
      case ADDRESS_IN_USE -> throw config.faults().address("raft", what);
      case OTHER, DAMAGED, NEWER_RELEASE -> e;
    };
  }

  private static void startSessions(
      CoordinatorConfig config, SessionServer sessions, Optional<TlsEngines> tls) {
    try {
      sessions.start(config.bind().session().resolve(), tls);
    } catch (IOException e) {
      throw config.faults().address("session", String.valueOf(e.getMessage()));
    }
  }

  private <T extends AutoCloseable> T opened(T component) {
    components.push(component);
    return component;
  }

  /** Transfers the leadership if this coordinator has it, and then closes the coordinator. */
  void stop() {
    try {
      if (running != null) {
        running.admin().stopping();
        Handover.perform(running.cluster());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    for (AutoCloseable component : components) {
      try {
        component.close();
      } catch (Exception e) { // the other components must be closed anyway
        LOG.warn("{} did not close: {}", component.getClass().getSimpleName(), e.toString());
      }
    }
    components.clear();
  }
}
