package io.cairn.coordinator.admin;

import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.HostPort;
import io.cairn.storage.blob.BlobStore;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes of a coordinator's HTTP API, without a port. */
public final class DirectRoutes implements AutoCloseable {
  private final OrphanSweep orphans;
  private final AdminServer server;
  private final Routes routes;

  public DirectRoutes(ReplicatedState replica, BlobStore store, LiveProgress live)
      throws ReflectiveOperationException {
    HostPort unbound = new HostPort("127.0.0.1", 1);
    ClusterMember self =
        new ClusterMember(
            "c1", unbound, new HostPort("127.0.0.1", 2), new HostPort("127.0.0.1", 3));
    var members = new CurrentMembership(new Membership("c1", List.of(self)), replica::state);
    orphans = new OrphanSweep(replica, store);
    // Only the routes about members and health need a Raft group.
    server =
        new AdminServer(
            new AdminServer.Entrance(unbound, Optional.empty(), AdminAccess.off()),
            new Cluster(replica, null, members),
            new AdminServer.Stores(store, root -> store),
            orphans,
            live,
            Observation.none());
    Field field = AdminServer.class.getDeclaredField("routes");
    field.setAccessible(true);
    routes = (Routes) field.get(server);
  }

  /** Answers a request, which is a GET if it has no body. */
  public CompletableFuture<Reply> answer(String path, String body) {
    String[] parts = path.split("[?&]", -1);
    Map<String, String> query = new HashMap<>();
    for (int i = 1; i < parts.length; i++) {
      String[] pair = parts[i].split("=", 2);
      query.put(pair[0], pair.length == 2 ? pair[1] : "");
    }
    Call call =
        new Call(
            body.isEmpty() ? "GET" : "POST",
            path,
            List.of(parts[0].split("/")),
            query,
            body,
            new Caller("127.0.0.1:1", "ada", "", "application/json"));
    return CompletableFuture.completedFuture(call)
        .thenCompose(routes::answer)
        .exceptionally(failure -> Reply.of(Failures.problemOf(failure)));
  }

  @Override
  public void close() {
    server.close();
    orphans.close();
  }
}
