package io.cairn.coordinator.metrics;

import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.ReplicaGroup;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.metrics.Metrics;
import io.cairn.process.threads.Daemons;
import io.micrometer.core.instrument.FunctionCounter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The metrics of one replica: its leader, the progress of its log, and its disk usage. They are
 * read for each scrape, while {@link Metrics} holds its lock.
 */
public final class ReplicaMeters {
  /**
   * The minimum time between two scans of the replica's directory, so that frequent scrapes do not
   * load the disk.
   */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long RECENT = TimeUnit.MINUTES.toMillis(1);

  /** A page waits so long for a scan of the disk, and otherwise shows the previous one. */
  private static final long SCAN_MILLIS = 1_000;

  private final ReplicatedState replica;
  private final ReplicaGroup group;
  private final Path directory;
  private final Function<ClusterState, Ages> ages;
  private ReplicaStatus status = new ReplicaStatus(0, 0, 0, 0, 0, List.of());
  private Leadership leadership = Leadership.unknown(0);
  private volatile ReplicaDisk disk = ReplicaDisk.EMPTY;
  private CompletableFuture<Void> scan = CompletableFuture.completedFuture(null);
  private long lookedAtNanos = System.nanoTime() - LOOK_NANOS;

  private ReplicaMeters(
      ReplicatedState replica,
      ReplicaGroup group,
      Path directory,
      Function<ClusterState, Ages> ages) {
    this.replica = replica;
    this.group = group;
    this.directory = directory;
    this.ages = ages;
  }

  /**
   * Registers the metrics.
   *
   * @param directory the directory of the replica's log and snapshots
   * @param ages gives the time since each recent change of leader
   */
  public static void register(
      Metrics metrics,
      ReplicatedState replica,
      ReplicaGroup group,
      Path directory,
      Function<ClusterState, Ages> ages) {
    ReplicaMeters meters = new ReplicaMeters(replica, group, directory, ages);
    metrics.source(meters::look);
    meters.registerIn(metrics);
  }

  private void look() {
    status = group.status();
    leadership = replica.leadership();
    long now = System.nanoTime();
    if (now - lookedAtNanos >= LOOK_NANOS && scan.isDone()) {
      lookedAtNanos = now;
      scan =
          CompletableFuture.runAsync(
              () -> disk = ReplicaDisk.of(directory),
              task -> Daemons.of("disk-scan", task).start());
      scan.copy().completeOnTimeout(null, SCAN_MILLIS, TimeUnit.MILLISECONDS).join();
    }
  }

  private void registerIn(Metrics metrics) {
    metrics.gauge("raft.term", "Newest Raft term that this replica knows", () -> status.term());
    metrics.gauge("raft.leading", "1 while this replica leads", () -> leadership.isReady() ? 1 : 0);
    metrics.gauge(
        "raft.led",
        "1 while this replica knows a leader",
        () -> leadership.leaderId().isPresent() ? 1 : 0);
    metrics.gauge("raft.voters", "Replicas that vote", () -> status.voters().size());
    metrics.gauge(
        "raft.last.index",
        "Index of the last entry in this replica's log",
        () -> status.lastLogIndex());
    metrics.gauge(
        "raft.applied.index",
        "Index of the last entry that this replica has applied",
        () -> status.appliedIndex());
    metrics.gauge(
        "raft.apply.lag",
        "Entries in this replica's log, committed or not, that are not applied yet",
        () -> Math.max(0, status.lastLogIndex() - status.appliedIndex()));
    metrics.gauge(
        "raft.leaders.lately", "New leaders in the last minute", () -> leadersWithin(RECENT));
    metrics.gauge(
        "raft.patience",
        "seconds",
        "Current election timeout",
        () -> replica.lateness().patience().toNanos() / 1e9);
    metrics.gauge(
        "raft.latest",
        "seconds",
        "Longest delay of another coordinator's message in the last minute",
        () -> replica.lateness().latest().toNanos() / 1e9);
    metrics.gauge("raft.log.size", "bytes", "Size of the Raft log on disk", () -> disk.logBytes());
    metrics.gauge(
        "raft.snapshot.index", "Index of the newest snapshot", () -> disk.snapshotIndex());
    metrics.gauge(
        "raft.snapshot.size", "bytes", "Size of the newest snapshot", () -> disk.snapshotBytes());
    metrics.gauge(
        "raft.snapshot.timestamp",
        "When the newest snapshot was written, in milliseconds since 1970",
        () -> disk.snapshotMillis());
    FunctionCounter.builder("cairn.raft.leader.changes", replica, ReplicaMeters::changes)
        .description("Leader changes recorded in the Raft log")
        .register(metrics.registry());
  }

  private int leadersWithin(long millis) {
    ClusterState state = replica.state();
    return ages.apply(state).leadersWithin(millis, state);
  }

  private static double changes(ReplicatedState replica) {
    LeaderChange last = replica.state().members().lastLeader();
    return last == null ? 0 : last.number();
  }
}
