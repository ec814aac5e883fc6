package io.cairn.coordinator.app;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.Probe;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.leader.store.StoreClaim;
import io.cairn.coordinator.leader.store.StoreFit;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.SuspendableLeader;
import io.cairn.coordinator.replication.node.JraftReplicatedState;
import io.cairn.process.threads.Repeated;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a coordinator with the wrong blob store from leading. Such a leader would abort checkpoints
 * and restart jobs from files that are not there. It stops acting at once, and passes Raft's
 * leadership to a coordinator whose store is right, as soon as there is one. Until then the tasks
 * keep running, as they do without a leader.
 *
 * <p>One thread looks at the store, which may hang, and another one passes the leadership on.
 */
final class StoreWatch {
  private static final Logger LOG = LoggerFactory.getLogger(StoreWatch.class);
  private static final long PERIOD_MILLIS = 250;
  private static final Duration ANSWER = Duration.ofSeconds(2);

  /** The pause between two looks at a store about which there is a verdict. */
  private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * How long another coordinator must have the right store before a leader whose own has vanished
   * hands over. A shared store vanishes and returns for all, but they notice at different times.
   */
  private static final long DIFFERENCE_NANOS = 3 * CALM_NANOS;

  private final JraftReplicatedState replica;
  private final SuspendableLeader leader;
  private final StoreClaim claim;
  private final Probe probe;
  private final PeerClient peers;
  private long lookedNanos = System.nanoTime() - CALM_NANOS;
  private volatile boolean wasRight;
  private long noSuccessorNanos = System.nanoTime();

  StoreWatch(
      JraftReplicatedState replica,
      SuspendableLeader leader,
      StoreClaim claim,
      Probe probe,
      PeerClient peers) {
    this.replica = replica;
    this.leader = leader;
    this.claim = claim;
    this.probe = probe;
    this.peers = peers;
  }

  Repeated.Running start() {
    Repeated.Running looks =
        new Repeated("look at the blob store", this::look).start("store-claim", 0, PERIOD_MILLIS);
    Repeated.Running transfers =
        new Repeated("pass the leadership on", this::passOn)
            .start("store-handover", PERIOD_MILLIS, 2 * PERIOD_MILLIS);
    return () -> {
      looks.close();
      transfers.close();
    };
  }

  private void look() {
    if (claim.isConfirmedBy(probe.owner())) {
      return; // The probe reads the same file, and each request is a load on the store.
    }
    StoreFit before = claim.fit();
    boolean hasVerdict = before.kind() == StoreFit.Kind.RIGHT || before.problem() != null;
    if (hasVerdict && System.nanoTime() - lookedNanos < CALM_NANOS) {
      return;
    }
    claim.look();
    lookedNanos = System.nanoTime();
    StoreFit fit = claim.fit();
    leader.suspend(!fit.mayLead());
    if (fit.kind() == StoreFit.Kind.RIGHT) {
      wasRight = true;
    }
    if (fit.problem() != null && !fit.equals(before)) {
      LOG.error("wrong blob store {}: {}; {}", fit.store(), fit.why(), fit.next());
    } else if (fit.problem() == null && before.problem() != null) {
      LOG.info("the blob store is the cluster's again");
    }
  }

  private void passOn() {
    Optional<ClusterMember> successor = successor();
    if (successor.isEmpty()) {
      noSuccessorNanos = System.nanoTime();
    } else if (!wasRight || System.nanoTime() - noSuccessorNanos > DIFFERENCE_NANOS) {
      replica.explainHandover("because its blob store is the wrong one");
      // If the transfer fails, this replica still leads at the next run.
      var unused = replica.group().transferLeadership(successor.map(ClusterMember::raft));
    }
  }

  /** Returns a coordinator that should lead instead of this one, if there is one. */
  private Optional<ClusterMember> successor() {
    StoreFit fit = claim.fit();
    // A changed store that was not judged yet is most likely a move, and is verified in a moment.
    if (fit.mayLead() || fit.problem() == null || !replica.leadership().isReady()) {
      return Optional.empty();
    }
    return replica.members().members().stream()
        .filter(member -> !member.id().equals(replica.members().selfId()) && mayLead(member))
        .findFirst();
  }

  private boolean mayLead(ClusterMember member) {
    return peers
        .get(member.admin(), "replica", ReplicaInfo.class, ANSWER)
        .orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
        .handle(
            (status, failure) ->
                failure == null
                    && !status.rebuilding()
                    && !status.clusterId().isEmpty()
                    && status.observations().wrongStore() == null)
        .join();
  }
}
