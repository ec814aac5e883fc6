package io.cairn.coordinator.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.coordinator.admin.views.ProgressQueries;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.Forwarding;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.HostPort;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.metrics.Metrics;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/** The real HTTP server over a replica in memory that leads, and a client. */
public final class AdminFixture implements AutoCloseable {
  public static final String SHA =
      "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
  private static final String JOB =
      """
      {"requestId":"submit-%1$s","name":"%1$s","jarSha256":"%2$s","entryClass":"x.Job",
       "graph":{"keyGroups":8,"operators":[
          {"id":"in","kind":"SOURCE","parallelism":%3$s},
          {"id":"out","kind":"SINK","parallelism":1}],
        "edges":[{"from":"in","to":"out","partitioning":"HASH"}]}}
      """;

  public final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  final InMemoryBlobStore blobs = new InMemoryBlobStore();
  final Metrics metrics = Metrics.ofThisProcess();
  final List<String> audit = new CopyOnWriteArrayList<>();
  final EssentialThreads essential = new EssentialThreads();
  public final AdminServer server;
  public final LiveProgress progress = new LiveProgress();

  /** The audit log's disk hangs until this future is complete. */
  volatile CompletableFuture<Void> auditDisk = CompletableFuture.completedFuture(null);

  /** Sent with each request that says nothing else; empty for none. */
  String token = "";

  private final OrphanSweep orphans = new OrphanSweep(replica, blobs);
  private HttpClient client = HttpClient.newHttpClient();

  /** What came back. */
  public record Answer(int status, String contentType, String text) {
    public JsonNode json() throws IOException {
      return new ObjectMapper().readTree(text);
    }
  }

  public AdminFixture() throws IOException {
    this(AdminAccess.off());
  }

  /** With people who have to say who they are. */
  public AdminFixture(AdminAccess access) throws IOException {
    this(access, "");
  }

  /** With this root of the blob store, which is only shown to clients. */
  AdminFixture(AdminAccess access, String store) throws IOException {
    this(access, store, "");
  }

  AdminFixture(AdminAccess access, String store, String pathPrefix) throws IOException {
    HostPort any = new HostPort("127.0.0.1", 0);
    ClusterMember self = new ClusterMember("c1", port(1), port(2), port(3));
    Membership membership = new Membership("c1", List.of(self));
    Cluster cluster =
        new Cluster(
            replica, new SilentGroup(replica), new CurrentMembership(membership, replica::state));
    server =
        new AdminServer(
            new AdminServer.Entrance(any, Optional.empty(), access, Optional.empty(), pathPrefix),
            cluster.withBlobStore(URI.create(store)),
            new AdminServer.Stores(blobs, root -> blobs),
            orphans,
            progress,
            new Observation(metrics, this::writeAudit, essential));
    server.start();
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    replica.applyAsOther(List.of(new MemberEvent.LeaderStarted(1, "c1")));
    replica.takeLeadership();
  }

  /** A server that asks nobody who they are; not started. */
  static AdminServer open(HostPort at, Cluster cluster, BlobStore blobs, OrphanSweep orphans) {
    return new AdminServer(
        new AdminServer.Entrance(at, Optional.empty(), AdminAccess.off()),
        cluster,
        new AdminServer.Stores(blobs, root -> blobs),
        orphans,
        new LiveProgress(),
        Observation.none());
  }

  private void writeAudit(String line) {
    auditDisk.join();
    audit.add(line);
  }

  private static HostPort port(int port) {
    return new HostPort("127.0.0.1", port);
  }

  /** Returns queries about this replica that have their own memory and read the given clock. */
  public ProgressQueries progressQueries(LongSupplier nanoClock) {
    ClusterMember self = new ClusterMember("c1", port(1), port(2), port(3));
    CurrentMembership members =
        new CurrentMembership(new Membership("c1", List.of(self)), replica::state);
    Forwarding forwarding = new Forwarding("c1", new PeerClient(Runnable::run, Optional.empty()));
    return new ProgressQueries(
        replica, progress, new LeaderRoute(replica, members, forwarding, Runnable::run), nanoClock);
  }

  /** Goes on with new connections: Jetty closes those on which it has refused a path. */
  void reconnect() {
    client = HttpClient.newHttpClient();
  }

  public Answer send(String method, String path, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .method(method, BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    if (!token.isEmpty() && !List.of(headers).contains("Authorization")) {
      request.header("Authorization", "Bearer " + token);
    }
    HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
    return new Answer(
        response.statusCode(),
        response.headers().firstValue("Content-Type").orElse(""),
        response.body());
  }

  public Answer get(String path) throws Exception {
    return send("GET", "/api/v1/" + path, "");
  }

  public Answer post(String path, String body) throws Exception {
    return send("POST", "/api/v1/" + path, body);
  }

  /** The body that submits a job of so many sources and a sink. */
  static String submission(String name, int sources) {
    return JOB.formatted(name, SHA, sources);
  }

  /** Submits a job, for which no agent is there; its number. */
  long submit(String name) throws Exception {
    return post("jobs", submission(name, 1)).json().path("jobId").asLong();
  }

  /** Submits a job of so many sources and a sink, and lets it run; its number. */
  public long run(int sources) throws Exception {
    JobId id =
        new JobId(post("jobs", submission("flights", sources)).json().path("jobId").asLong());
    int tasks = sources + 1;
    replica.applyAsOther(
        List.of(
            new AgentEvent.RegisterAgent(
                new AgentId("a1"), "n", "127.0.0.1", 9, tasks, SalvageWait.NONE, "", "")));
    Placement place = new Placement(new AgentId("a1"), new Incarnation(1));
    replica.applyAsOther(
        List.of(
            new JobEvent.StartAttempt(
                id, Attempt.NONE, CheckpointId.NONE, Collections.nCopies(tasks, place))));
    for (int task = 0; task < tasks; task++) {
      status(id.value(), task, TaskPhase.RUNNING, 0);
    }
    return id.value();
  }

  public void status(long job, int task, TaskPhase phase, long checkpoint) {
    CheckpointId cut = checkpoint == 0 ? CheckpointId.NONE : new CheckpointId(checkpoint);
    replica.applyAsOther(
        List.of(
            new JobEvent.TaskStatusUpdate(new JobId(job), new Attempt(1), task, phase, cut, "")));
  }

  /** All acks of a checkpoint, the slowest last, and its completion. */
  public void complete(long job, long checkpoint, int tasks) {
    List<Event> acks = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      acks.add(
          new CheckpointEvent.CheckpointComplete(
              new JobId(job),
              new Attempt(1),
              task,
              new CheckpointId(checkpoint),
              SnapshotHandle.inline(new byte[] {1}, 1),
              SnapshotStats.of(task, 10 + task, 20 + task, 100)));
    }
    for (int from = 0; from < tasks; from += 500) {
      replica.applyAsOther(acks.subList(from, Math.min(tasks, from + 500)));
    }
    replica.applyAsOther(
        List.of(
            new CheckpointEvent.MetadataDurable(
                new JobId(job), new CheckpointId(checkpoint), 100, 1)));
  }

  @Override
  public void close() {
    server.close();
    orphans.close();
    metrics.close();
  }
}
