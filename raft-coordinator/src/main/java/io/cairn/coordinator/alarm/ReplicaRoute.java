package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.process.HostPort;
import io.cairn.process.Release;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code GET /replica} with this replica's own status, without asking other coordinators.
 * The other coordinators call this route during their health checks. A caller may also ask for the
 * hash of the state at a log index. The answer is then delayed briefly, until this replica has
 * applied that index.
 */
public final class ReplicaRoute {
  /**
   * The longest wait for an index. A healthy replica applies committed entries within milliseconds.
   */
  static final long MAX_WAIT_MILLIS = 1_000;

  private static final long PAUSE_MILLIS = 10;

  private final Cluster cluster;
  private final Supplier<ReplicaInfo.Observations> observations;
  private final Executor executor;
  private volatile boolean stuck;

  /**
   * Creates the route. {@code observations} supplies facts that only this coordinator can observe,
   * such as a problem with its disk.
   */
  public ReplicaRoute(
      Cluster cluster, Supplier<ReplicaInfo.Observations> observations, Executor executor) {
    this.cluster = cluster;
    this.observations = observations;
    this.executor = executor;
  }

  public CompletableFuture<Reply> replica(Call call) {
    long index = number(call, "index", 0);
    long wait = Math.min(MAX_WAIT_MILLIS, number(call, "waitMillis", 0));
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    attempt(index, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wait), answer);
    return answer;
  }

  /**
   * Records that this replica has stopped applying entries. From now on, answers do not wait for
   * the requested index.
   */
  public void markStuck() {
    stuck = true;
  }

  private static long number(Call call, String name, long otherwise) {
    String text = call.query().get(name);
    return text == null ? otherwise : JobLookup.positive(name, text);
  }

  private void attempt(long index, long deadline, CompletableFuture<Reply> answer) {
    ReplicaStatus status = cluster.group().status();
    if (stuck || status.appliedIndex() >= index || System.nanoTime() >= deadline) {
      answer.complete(Reply.ok(view(status, index)));
    } else {
      CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor)
          .execute(() -> attempt(index, deadline, answer));
    }
  }

  /** Returns the status at once. This coordinator's own health check calls it directly. */
  ReplicaInfo view(ReplicaStatus status, long index) {
    return new ReplicaInfo(
        cluster.members().selfId(),
        cluster.members().self().raft().toString(),
        cluster.replica().state().clusterId(),
        status.isEmpty(),
        cluster.group().isRebuilding(),
        cluster
            .group()
            .heldEntry()
            .map(held -> new ReplicaInfo.HeldEntry(held.index(), held.proposer()))
            .orElse(null),
        cluster.replica().leadership().leaderId().orElse(""),
        status.term(),
        status.appliedIndex(),
        status.lastLogIndex(),
        hex(status.stateHash()),
        hex(status.hashWithoutTexts()),
        cluster.knownFormat(),
        Release.name(),
        Limits.longer(cluster.replica()).toMillis(),
        System.currentTimeMillis(),
        observations.get(),
        texts(status.voters()),
        texts(raftAddresses()),
        index > 0 ? stateAt(index) : null);
  }

  private ReplicaInfo.Asked stateAt(long index) {
    return new ReplicaInfo.Asked(
        index,
        hexOrNull(cluster.group().stateHashAt(index)),
        hexOrNull(cluster.group().hashWithoutTextsAt(index)));
  }

  private static @Nullable String hexOrNull(OptionalLong hash) {
    return hash.isPresent() ? hex(hash.getAsLong()) : null;
  }

  private List<HostPort> raftAddresses() {
    return cluster.members().members().stream().map(ClusterMember::raft).toList();
  }

  public static String hex(long hash) {
    return "%016x".formatted(hash);
  }

  private static List<String> texts(List<HostPort> addresses) {
    return addresses.stream().map(HostPort::toString).toList();
  }
}
