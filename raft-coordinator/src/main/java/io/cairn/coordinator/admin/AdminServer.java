package io.cairn.coordinator.admin;

import io.cairn.admin.answer.MembershipInfo;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.admin.commands.CheckCommands;
import io.cairn.coordinator.admin.commands.ClientCommands;
import io.cairn.coordinator.admin.commands.DiagnosticCommands;
import io.cairn.coordinator.admin.commands.JarReceiver;
import io.cairn.coordinator.admin.commands.LibraryCommands;
import io.cairn.coordinator.admin.commands.MemberCommands;
import io.cairn.coordinator.admin.commands.Orphans;
import io.cairn.coordinator.admin.commands.PlainSecretCheck;
import io.cairn.coordinator.admin.commands.PlanCommands;
import io.cairn.coordinator.admin.commands.PoolGuard;
import io.cairn.coordinator.admin.commands.RestoreCommands;
import io.cairn.coordinator.admin.commands.StateCommands;
import io.cairn.coordinator.admin.commands.StorageUsage;
import io.cairn.coordinator.admin.commands.StoreOpener;
import io.cairn.coordinator.admin.commands.TapCommands;
import io.cairn.coordinator.admin.views.EventStream;
import io.cairn.coordinator.admin.views.JobPaces;
import io.cairn.coordinator.admin.views.ProgressQueries;
import io.cairn.coordinator.admin.views.Reads;
import io.cairn.coordinator.alarm.AgentAlarms;
import io.cairn.coordinator.alarm.AlarmWatch;
import io.cairn.coordinator.alarm.Certificates;
import io.cairn.coordinator.alarm.CodeAlarms;
import io.cairn.coordinator.alarm.HealthCheck;
import io.cairn.coordinator.alarm.Links;
import io.cairn.coordinator.alarm.OwnProbes;
import io.cairn.coordinator.alarm.Probe;
import io.cairn.coordinator.alarm.Readiness;
import io.cairn.coordinator.alarm.ReplicaRoute;
import io.cairn.coordinator.alarm.UploadTroubles;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.Forwarding;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.AccessControl;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.http.AdminPort;
import io.cairn.coordinator.http.AuditLog;
import io.cairn.coordinator.http.AuditQueue;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.HttpMeters;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.PathPrefix;
import io.cairn.coordinator.join.AgentCertificates;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.leader.store.StoreFit;
import io.cairn.coordinator.metrics.HealthMeters;
import io.cairn.process.HostPort;
import io.cairn.process.health.ThreadWork;
import io.cairn.process.security.Role;
import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Repeated;
import io.cairn.process.tls.Tls;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/**
 * The HTTP server of a coordinator. Its owner starts it once and closes it once.
 *
 * <p>It uses Jetty's core without servlets. The handlers are asynchronous, so a request that waits
 * for consensus holds no thread. With the JDK's own HTTP server, each waiting request would hold a
 * thread.
 */
public final class AdminServer implements AutoCloseable {
  private static final int ROUTE_THREADS = 2;

  /**
   * The number of threads that build the answers to queries. It limits the load that queries cause.
   */
  private static final int READ_THREADS = 2;

  /**
   * The maximum number of queries that may wait for a thread. Further clients are asked to try
   * again later.
   */
  private static final int READ_QUEUE = 500;

  /** The maximum number of requests that may wait for a listing of the stored libraries. */
  private static final int LIBRARY_QUEUE = 64;

  /** The maximum number of requests that may wait for a listing of the whole store. */
  private static final int USAGE_QUEUE = 4;

  private final ThreadWork work = new ThreadWork();
  private final Server server;
  private final ServerConnector connector;
  private final ExecutorService routeThreads;
  private final ExecutorService readThreads;
  private final ExecutorService jarThreads;
  private final ExecutorService restoreThreads;
  private final ExecutorService libraryThreads;
  private final ExecutorService usageThread = Daemons.pool("admin-usage", 1, USAGE_QUEUE);
  private final EventStream events;
  private final TextPages texts;
  private final Routes routes;
  private final JobPaces paces;
  private final PeerClient peers;
  private final Cluster cluster;
  private final ReplicaRoute self;
  private final Probe store;
  private final Supplier<StoreFit> fit;
  private final Optional<Probe> disk;
  private final OwnProbes probes;
  private final AlarmWatch alarms;
  private final Readiness readiness;
  private final JoinRoute join;
  private final AuditQueue audit;
  private final List<Repeated.Running> repeated = new ArrayList<>();

  /**
   * The storage that the server uses.
   *
   * @param own the cluster's blob store
   * @param others opens the blob stores of other clusters
   * @param directory this coordinator's data directory, whose disk is monitored; empty if no disk
   *     is monitored
   * @param fit says whether {@code own} has turned out to be the cluster's store
   */
  public record Stores(
      BlobStore own, StoreOpener others, Optional<Path> directory, Supplier<StoreFit> fit) {
    /** Creates stores without a monitored disk. */
    public Stores(BlobStore own, StoreOpener others) {
      this(own, others, Optional.empty(), () -> StoreFit.RIGHT);
    }
  }

  /**
   * The server's address and security settings.
   *
   * @param address the address to bind; port 0 means any free port
   * @param tls if present, the server and its requests to other coordinators use only HTTPS
   * @param joins if present, agents can get their certificates here
   * @param pathPrefix the prefix below which all paths are served too; empty for none
   */
  public record Entrance(
      HostPort address,
      Optional<Tls> tls,
      AdminAccess access,
      Optional<AgentCertificates> joins,
      String pathPrefix) {
    /** Creates the settings of a server that issues no certificates. */
    public Entrance(HostPort address, Optional<Tls> tls, AdminAccess access) {
      this(address, tls, access, Optional.empty(), "");
    }
  }

  /** Creates a server that is not started yet. */
  public AdminServer(
      Entrance entrance,
      Cluster cluster,
      Stores stores,
      OrphanSweep orphans,
      LiveProgress live,
      Observation observation) {
    this.routeThreads = work.pool(ROUTE_THREADS, Daemons.named("admin-route"));
    this.readThreads = Daemons.pool("admin-read", READ_THREADS, READ_QUEUE);
    this.jarThreads = Daemons.pool("admin-jar", Limits.JAR_THREADS, Limits.JARS_COMING);
    this.restoreThreads = Daemons.pool("admin-restore", Limits.JAR_THREADS, Limits.JAR_THREADS);
    this.libraryThreads = Daemons.pool("admin-library", Limits.JAR_THREADS, LIBRARY_QUEUE);
    this.cluster = cluster;
    this.fit = stores.fit();
    this.peers = new PeerClient(routeThreads, entrance.tls(), entrance.access());
    this.store = Probe.ofStore(stores.own(), cluster.replica()::state, System::nanoTime);
    live.watchStore(store::trouble);
    this.disk = stores.directory().map(directory -> Probe.ofDisk(directory, System::nanoTime));
    this.probes = new OwnProbes(store, disk, observation.essential());
    Forwarding forwarding = new Forwarding(cluster.members().selfId(), peers);
    LeaderRoute toLeader =
        new LeaderRoute(cluster.replica(), cluster.members(), forwarding, routeThreads);
    ProgressQueries progressQueries =
        new ProgressQueries(cluster.replica(), live, toLeader, System::nanoTime);
    HealthMeters.register(observation.metrics(), progressQueries);
    this.paces = paces(progressQueries, live, toLeader);
    this.self =
        new ReplicaRoute(
            cluster, observations(entrance, live, progressQueries, orphans), routeThreads);
    HealthCheck health = new HealthCheck(cluster, self, peers, readThreads);
    this.alarms = new AlarmWatch(health, cluster.replica());
    this.routes = routes(stores, orphans, live, toLeader, health, progressQueries);
    this.server = AdminPort.server();
    this.connector = AdminPort.connector(server, entrance.address(), entrance.tls());
    this.events = new EventStream(cluster.replica());
    this.texts = new TextPages(observation.metrics());
    this.readiness = new Readiness(cluster, peers, store, disk, fit, observation.essential());
    this.join = join(entrance, live);
    this.audit = startAudit(observation);
    JarReceiver jars = new JarReceiver(stores.own(), fit, jarThreads, System::nanoTime);
    AccessControl access = new AccessControl(entrance.access(), entrance.address().resolve());
    AdminHandler handler = new AdminHandler(routes, jars, events, pages(observation), access, work);
    server.setHandler(PathPrefix.around(entrance.pathPrefix(), handler));
  }

  /**
   * Only the leader raises alarms, because only it learns that an agent has registered after all.
   */
  private JoinRoute join(Entrance entrance, LiveProgress live) {
    return new JoinRoute(
        entrance.joins(),
        (agent, why) -> {
          if (cluster.replica().leadership().isReady()) {
            live.refusals().put(agent, why);
          }
        });
  }

  private Routes routes(
      Stores stores,
      OrphanSweep orphans,
      LiveProgress live,
      LeaderRoute toLeader,
      HealthCheck health,
      ProgressQueries progressQueries) {
    // An election must not fail these requests, as it fails those that were sent to the old leader.
    Forwarding toMember = new Forwarding(cluster.members().selfId(), peers);
    LibraryCommands libraries =
        new LibraryCommands(cluster.replica(), stores.own(), libraryThreads);
    return new Routes(
        cluster.replica(),
        toLeader,
        new Routes.Subjects(
            new Reads(cluster, live, readThreads),
            new PlainSecretCheck(stores.own(), restoreThreads),
            libraries,
            new Orphans(orphans, toLeader),
            self,
            health,
            progressQueries,
            paces,
            new PlanCommands(live.plans(), libraries, toLeader),
            new CheckCommands(cluster.replica(), live.plans(), libraries, toLeader),
            new MemberCommands(cluster, toLeader, peers, routeThreads),
            new RestoreCommands(
                cluster.replica(), stores.own(), stores.others(), restoreThreads, toLeader),
            new StateCommands(cluster.replica(), live.keys(), toLeader, readThreads),
            new ClientCommands(cluster.replica(), live.clients(), toLeader, readThreads),
            new TapCommands(cluster.replica(), live.taps(), toLeader),
            new DiagnosticCommands(cluster, live, toLeader, toMember, readThreads),
            new StorageUsage(cluster.replica(), stores.own(), live, toLeader, usageThread)));
  }

  private JobPaces paces(ProgressQueries queries, LiveProgress live, LeaderRoute toLeader) {
    JobPaces.Leading leading = new JobPaces.Leading(cluster.members(), peers);
    return new JobPaces(
        cluster.replica(), queries, live.paces(), toLeader, leading, System::nanoTime);
  }

  private AuditQueue startAudit(Observation observation) {
    return AuditQueue.start(
        observation.auditLines(),
        () -> cluster.replica().leadership().isReady(),
        observation.metrics());
  }

  private AdminHandler.Pages pages(Observation observation) {
    observation.metrics().gauge("http.streams", "Open event streams", events::size);
    alarms.register(observation.metrics());
    observation.essential().watch(work);
    return new AdminHandler.Pages(
        texts,
        readiness,
        join,
        new HttpMeters(observation.metrics().registry()),
        new AuditLog(cluster.members().selfId(), cluster.replica()::leadership, audit::add),
        audit,
        new PoolGuard(cluster.replica(), readThreads));
  }

  /**
   * Binds the port and starts serving.
   *
   * @throws IOException when the address cannot be bound
   */
  public void start() throws IOException {
    try {
      // Bind the port first, because server.start() would wrap a bind failure in another exception.
      connector.open();
      server.start();
      repeated.addAll(List.of(events.start(), store.start(), alarms.start(), paces.start()));
      disk.map(Probe::start).ifPresent(repeated::add);
      rehearse();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    } catch (Exception e) { // Jetty's life cycle declares Exception
      close();
      throw new IOException("the HTTP server failed to start: " + e.getMessage(), e);
    }
  }

  /**
   * Warms up the HTTP client and the JSON parser. The first HTTP request that a new process sends
   * takes a quarter of a second. That would delay the first command that has to be forwarded to a
   * new leader, so the server sends one request to itself now. This method also parses a sample
   * command, because the parsing code would otherwise stay cold until this coordinator becomes the
   * leader.
   */
  private void rehearse() {
    HostPort own = cluster.members().self().admin();
    var unused =
        peers
            .get(own, "replica", ReplicaInfo.class, Limits.CONSENSUS)
            .exceptionally(failure -> null);
    Daemons.of("rehearsal", Body::rehearse).start();
  }

  /**
   * Tells the other coordinators that this coordinator's disk has failed. It does so by making each
   * of them run a health check now. During that check they fetch this coordinator's status, which
   * reports the failure, and they remember it. This method also tests the disk once more, so it
   * blocks if the disk hangs.
   */
  public CompletableFuture<Void> reportFailedDisk() {
    self.markStuck();
    disk.ifPresent(probe -> probe.failedForGood("the disk failed or was full"));
    return CompletableFuture.allOf(
        cluster.members().members().stream()
            .filter(member -> !member.id().equals(cluster.members().selfId()))
            .map(
                member ->
                    peers.get(
                        member.admin(),
                        "members?consistency=stale",
                        MembershipInfo.class,
                        Limits.CONSENSUS))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Makes {@code /ready} fail from now on, because this process has been told to stop. */
  public void stopping() {
    readiness.stopping();
  }

  /** Returns the probes of this coordinator's disk, store and threads. */
  public OwnProbes probes() {
    return probes;
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return connector.getLocalPort();
  }

  /**
   * Returns the role that each route below {@code /api/v1} needs. The keys look like {@code GET
   * /jobs/*}.
   */
  Map<String, Role> served() {
    return routes.served();
  }

  @Override
  public void close() {
    repeated.forEach(Repeated.Running::close);
    events.close();
    texts.close();
    join.close();
    try {
      server.stop();
    } catch (Exception e) { // Jetty's life cycle declares Exception
      throw new IllegalStateException("the HTTP server failed to stop", e);
    } finally {
      routeThreads.shutdownNow();
      readThreads.shutdownNow();
      jarThreads.shutdownNow();
      restoreThreads.shutdownNow();
      libraryThreads.shutdownNow();
      usageThread.shutdownNow();
      audit.close();
    }
  }

  /** Returns the source of the observations that only this coordinator can make. */
  private Supplier<ReplicaInfo.Observations> observations(
      Entrance entrance, LiveProgress live, ProgressQueries progressQueries, OrphanSweep orphans) {
    Links links = new Links(cluster.replica(), live.links());
    return () ->
        new ReplicaInfo.Observations(
            store.trouble(),
            fit.get().problem(),
            disk.map(Probe::trouble).orElse(null),
            progressQueries.standstills(),
            CodeAlarms.after(
                progressQueries.allTroubles(), live.codeWarnings(), cluster.replica().state()),
            links.failed(),
            live.refusals().of(cluster.replica().state()),
            AgentAlarms.troubles(live, cluster.replica().state()),
            UploadTroubles.of(live, cluster.replica().state()),
            live.deletions().trouble(),
            orphans.unreadableFiles(),
            Certificates.expired(entrance.tls()),
            probes.results(),
            live.storeWarnings().with(BlobStores.warnings()));
  }
}
