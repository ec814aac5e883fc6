package io.cairn.coordinator.admin;

import io.cairn.coordinator.admin.commands.GivenSecrets;
import io.cairn.coordinator.admin.commands.JarReceiver;
import io.cairn.coordinator.admin.commands.MemberCommands;
import io.cairn.coordinator.admin.commands.Orphans;
import io.cairn.coordinator.admin.commands.PlanCommands;
import io.cairn.coordinator.admin.commands.RestoreCommands;
import io.cairn.coordinator.admin.commands.StoreOpener;
import io.cairn.coordinator.admin.views.EventStream;
import io.cairn.coordinator.admin.views.JobPaces;
import io.cairn.coordinator.admin.views.ProgressQueries;
import io.cairn.coordinator.admin.views.Reads;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.Forwarding;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.health.AlarmWatch;
import io.cairn.coordinator.health.Certificates;
import io.cairn.coordinator.health.HealthCheck;
import io.cairn.coordinator.health.Links;
import io.cairn.coordinator.health.Probe;
import io.cairn.coordinator.health.ReplicaRoute;
import io.cairn.coordinator.health.UploadTroubles;
import io.cairn.coordinator.http.AccessControl;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.http.AdminPort;
import io.cairn.coordinator.http.AuditLog;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.HttpMeters;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.OrphanSweep;
import io.cairn.coordinator.metrics.HealthMeters;
import io.cairn.process.Daemons;
import io.cairn.process.HostPort;
import io.cairn.process.Repeated;
import io.cairn.process.security.Role;
import io.cairn.process.tls.Tls;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server of a coordinator. Started and closed once, by its owner.
 *
 * <p>It is Jetty's core without servlets. Its handlers are asynchronous, so that a request that
 * waits for consensus holds no thread; in the JDK's own server it would.
 */
public final class AdminServer implements AutoCloseable {
  private static final int ROUTE_THREADS = 2;

  /** They make answers of what was read: so much of a machine readers may take. */
  private static final int READ_THREADS = 2;

  /** Whoever comes beyond these is told to come again later. */
  private static final int READ_QUEUE = 500;

  private final Server server;
  private final ServerConnector connector;
  private final ExecutorService routeThreads;
  private final ExecutorService readThreads;
  private final ExecutorService jarThreads;
  private final ExecutorService restoreThreads;
  private final EventStream events;
  private final TextPages texts;
  private final Routes routes;
  private final JobPaces paces;
  private final PeerClient peers;
  private final Cluster cluster;
  private final ReplicaRoute self;
  private final Probe store;
  private final Optional<Probe> disk;
  private final AlarmWatch alarms;
  private final List<Repeated.Running> repeated = new ArrayList<>();

  /**
   * Where things are stored.
   *
   * @param own the cluster's blob store
   * @param others opens those of other clusters
   * @param directory of this coordinator, whose disk is watched; empty: none is
   */
  public record Stores(BlobStore own, StoreOpener others, Optional<Path> directory) {
    /** Without a disk. */
    public Stores(BlobStore own, StoreOpener others) {
      this(own, others, Optional.empty());
    }
  }

  /**
   * Where it listens, how, and to whom.
   *
   * @param address port 0 takes a free one
   * @param tls if given, only HTTPS is spoken, here and to the other coordinators
   */
  public record Entrance(HostPort address, Optional<Tls> tls, AdminAccess access) {}

  /** Makes a server that is not started. */
  public AdminServer(
      Entrance entrance,
      Cluster cluster,
      Stores stores,
      OrphanSweep orphans,
      LiveProgress live,
      Observation observation) {
    this.routeThreads = Executors.newFixedThreadPool(ROUTE_THREADS, Daemons.named("admin-route"));
    this.readThreads = Daemons.pool("admin-read", READ_THREADS, READ_QUEUE);
    this.jarThreads = Daemons.pool("admin-jar", Limits.JAR_THREADS, Limits.JARS_COMING);
    this.restoreThreads = Daemons.pool("admin-restore", Limits.JAR_THREADS, Limits.JAR_THREADS);
    this.cluster = cluster;
    this.peers = new PeerClient(routeThreads, entrance.tls(), entrance.access());
    this.store = Probe.ofStore(stores.own(), System::nanoTime);
    this.disk = stores.directory().map(directory -> Probe.ofDisk(directory, System::nanoTime));
    Forwarding forwarding = new Forwarding(cluster.members().selfId(), peers);
    LeaderRoute toLeader =
        new LeaderRoute(cluster.replica(), cluster.members(), forwarding, routeThreads);
    ProgressQueries movements =
        new ProgressQueries(cluster.replica(), live.movement(), toLeader, System::nanoTime);
    HealthMeters.register(observation.metrics(), movements);
    this.paces =
        new JobPaces(
            cluster.replica(),
            movements,
            live.paces(),
            toLeader,
            new JobPaces.Leading(cluster.members(), peers),
            System::nanoTime);
    this.self = new ReplicaRoute(cluster, sights(entrance, live, movements), routeThreads);
    HealthCheck health = new HealthCheck(cluster, self, peers, readThreads);
    this.alarms = new AlarmWatch(health, cluster.replica()::leadership);
    this.routes =
        new Routes(
            cluster.replica(),
            toLeader,
            new Routes.Subjects(
                new Reads(cluster, live, readThreads),
                new GivenSecrets(stores.own(), restoreThreads),
                new Orphans(orphans, toLeader),
                self,
                health,
                movements,
                paces,
                new PlanCommands(live.plans(), toLeader),
                new MemberCommands(cluster, toLeader, peers, routeThreads),
                new RestoreCommands(
                    cluster.replica(), stores.own(), stores.others(), restoreThreads, toLeader)));
    this.server = AdminPort.server();
    this.connector = AdminPort.connector(server, entrance.address(), entrance.tls());
    this.events = new EventStream(cluster.replica());
    this.texts = new TextPages(observation.metrics());
    AdminHandler.Pages pages = pages(observation);
    server.setHandler(
        new AdminHandler(
            routes,
            new JarReceiver(stores.own(), jarThreads, System::nanoTime),
            events,
            pages,
            new AccessControl(entrance.access())));
  }

  private AdminHandler.Pages pages(Observation observation) {
    observation.metrics().gauge("http.streams", "Open streams of events", events::size);
    alarms.register(observation.metrics());
    return new AdminHandler.Pages(
        texts,
        new HttpMeters(observation.metrics().registry()),
        new AuditLog(
            cluster.members().selfId(), cluster.replica()::leadership, observation.auditLines()));
  }

  /**
   * Listens and serves.
   *
   * @throws IOException when the address cannot be bound
   */
  public void start() throws IOException {
    try {
      connector.open(); // binds; Jetty's own start would wrap the failure
      server.start();
      repeated.addAll(List.of(events.start(), store.start(), alarms.start(), paces.start()));
      disk.map(Probe::start).ifPresent(repeated::add);
      rehearse();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    } catch (Exception e) { // the signature of Jetty's life cycle
      close();
      throw new IOException("the HTTP server does not start: " + e.getMessage(), e);
    }
  }

  /**
   * Asks itself something as it asks the others: the first request of a young process takes a
   * quarter of a second, and the next one may be a command that waits for a new leader. Only a
   * leader reads commands, so that is tried out too.
   */
  private void rehearse() {
    HostPort own = cluster.members().self().admin();
    var unused = peers.get(own, "replica", Limits.CONSENSUS).exceptionally(failure -> null);
    Daemons.of("rehearsal", Body::rehearse).start();
  }

  /**
   * Has every other coordinator judge the cluster now: each asks this one, and remembers what it
   * says of its disk. Blocks as long as that disk does.
   */
  public CompletableFuture<Void> tellOfFailedDisk() {
    self.getsNoFurther();
    disk.ifPresent(probe -> probe.failedForGood("it failed or was full"));
    return CompletableFuture.allOf(
        cluster.members().members().stream()
            .filter(member -> !member.id().equals(cluster.members().selfId()))
            .map(member -> peers.get(member.admin(), "members?consistency=stale", Limits.CONSENSUS))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** The port it listens on. */
  public int port() {
    return connector.getLocalPort();
  }

  /** The role that each route below {@code /api/v1} needs, as {@code GET /jobs/*}. */
  Map<String, Role> served() {
    return routes.served();
  }

  @Override
  public void close() {
    repeated.forEach(Repeated.Running::close);
    events.close();
    texts.close();
    try {
      server.stop();
    } catch (Exception e) { // the signature of Jetty's life cycle
      throw new IllegalStateException("the HTTP server does not stop", e);
    } finally {
      routeThreads.shutdownNow();
      readThreads.shutdownNow();
      jarThreads.shutdownNow();
      restoreThreads.shutdownNow();
    }
  }

  /** What only this coordinator can see, by its name in the answer to the others. */
  private Map<String, Supplier<@Nullable Object>> sights(
      Entrance entrance, LiveProgress live, ProgressQueries movements) {
    Links links = new Links(cluster.replica(), live.links());
    Map<String, Supplier<@Nullable Object>> sights = new LinkedHashMap<>();
    sights.put("storeTrouble", store::trouble);
    sights.put("diskTrouble", () -> disk.map(Probe::trouble).orElse(null));
    sights.put("standstills", movements::standstills);
    sights.put("jobTroubles", movements::allTroubles);
    sights.put("failedLinks", links::failed);
    sights.put("refusedAgents", () -> live.refusals().of(cluster.replica().state()));
    sights.put(
        "uploadTroubles", () -> UploadTroubles.TroubleJson.of(live, cluster.replica().state()));
    sights.put("expiredPeers", () -> Certificates.ExpiredJson.of(entrance.tls()));
    return sights;
  }
}
