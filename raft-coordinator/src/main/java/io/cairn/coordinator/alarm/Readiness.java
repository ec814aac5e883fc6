package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.store.StoreClaim;
import io.cairn.coordinator.leader.store.StoreFit;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.health.EssentialThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Answers a supervisor's probes {@code /live} and {@code /ready}. They need no token, so the
 * answers say little, and one check serves all probes of a short period. This class is thread-safe.
 *
 * <p>A coordinator is live unless one of its essential threads stands still.
 *
 * <p>A coordinator is ready when another one may be stopped: it has caught up with a leader. It
 * must also have reached the blob store once, so that a rollout with wrong credentials stops. If
 * the cluster has checkpoints, that store must be theirs. Its own disk must not be full.
 *
 * <p>A coordinator that waits for the cluster to be founded is ready too. Founding needs all
 * members. If the first install was wrong, Kubernetes replaces them one at a time, and would wait
 * for ever for the first one.
 */
public final class Readiness {
  public static final String LIVE = "/live";
  public static final String READY = "/ready";

  /** Why a coordinator with a full disk is not ready. */
  public static final String DISK_FULL = "the coordinator's disk is full; make room in its dataDir";

  private static final long REUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final Duration ANSWER = Duration.ofSeconds(2);

  private final Cluster cluster;
  private final PeerClient peers;
  private final Probe store;
  private final Optional<Probe> disk;
  private final Supplier<StoreFit> fit;
  private final EssentialThreads essential;
  private CompletableFuture<String> newest = CompletableFuture.completedFuture("");
  private long newestNanos = System.nanoTime() - 2 * REUSE_NANOS;
  private volatile boolean stopping;

  public Readiness(
      Cluster cluster,
      PeerClient peers,
      Probe store,
      Optional<Probe> disk,
      Supplier<StoreFit> fit,
      EssentialThreads essential) {
    this.essential = essential;
    this.disk = disk;
    this.fit = fit;
    this.cluster = cluster;
    this.peers = peers;
    this.store = store;
  }

  /** Makes this coordinator unready for good. */
  public void stopping() {
    stopping = true;
  }

  /** Returns the answer to one of the two paths. */
  public CompletableFuture<Reply> answer(String path) {
    if (path.equals(LIVE)) {
      return CompletableFuture.completedFuture(
          essential
              .longest()
              .map(stuck -> text(503, stuck.describe()))
              .orElseGet(() -> text(200, "live")));
    }
    return whyNotReady().thenApply(why -> why.isEmpty() ? text(200, "ready") : text(503, why));
  }

  /** Returns the answer to a probe. */
  public static Reply text(int status, String line) {
    return new Reply(status, "text/plain; charset=utf-8", line + "\n");
  }

  private synchronized CompletableFuture<String> whyNotReady() {
    if (stopping) {
      return CompletableFuture.completedFuture("the coordinator is stopping");
    }
    if (disk.map(Probe::trouble)
        .filter(trouble -> trouble.why().startsWith("No space"))
        .isPresent()) {
      return CompletableFuture.completedFuture(DISK_FULL);
    }
    if (!store.hasPassed()) {
      return CompletableFuture.completedFuture("the coordinator has not reached the blob store");
    }
    if (newest.isDone() && System.nanoTime() - newestNanos > REUSE_NANOS) {
      newestNanos = System.nanoTime();
      newest = cluster.group().status().isEmpty() ? withoutLog() : withLog();
    }
    return newest;
  }

  private CompletableFuture<String> withLog() {
    return cluster
        .replica()
        .readLinearizable()
        .thenApply(this::whyNotThisStore)
        .orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(failure -> "the coordinator has not caught up with a leader");
  }

  private String whyNotThisStore(ClusterState state) {
    return switch (fit.get().kind()) {
      case RIGHT -> "";
      case WRONG -> "the coordinator's blobStore is not the cluster's; 'cairn status' says more";
      case OPEN, CHANGED ->
          StoreClaim.hasCheckpoints(state) ? "the coordinator has not verified its blobStore" : "";
    };
  }

  private CompletableFuture<String> withoutLog() {
    CompletableFuture<Boolean> founded = CompletableFuture.completedFuture(false);
    for (ClusterMember member : cluster.members().members()) {
      if (!member.id().equals(cluster.members().selfId())) {
        CompletableFuture<Boolean> hasLog =
            peers
                .get(member.admin(), "replica", ReplicaInfo.class, ANSWER)
                .orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                .handle((status, failure) -> failure == null && !status.empty());
        founded = founded.thenCombine(hasLog, Boolean::logicalOr);
      }
    }
    return founded.thenApply(is -> is ? "the coordinator waits for the cluster's log" : "");
  }
}
