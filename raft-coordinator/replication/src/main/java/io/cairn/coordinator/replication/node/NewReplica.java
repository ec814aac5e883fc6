package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeActions;
import com.alipay.sofa.jraft.core.NodeFacts;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReplicatorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Utils;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.process.HostPort;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends the log to a replica that is no voter yet, until that replica says that it may vote.
 *
 * <p>jraft's learners are not used for this, because they are part of the stored configuration, and
 * would outlive a leader that dies meanwhile. A replicator outside the configuration ends with its
 * leader's term, and no quorum counts it. The steps run one after another on the given executor.
 */
final class NewReplica {

  /** A process that has just started on a busy machine may take so long to respond. */
  private static final long SILENCE_MILLIS = 10_000;

  /** A replica that responds gets this long, which is enough for a snapshot of 300 MB at 1 MB/s. */
  private static final long LIMIT_MILLIS = 300_000;

  private static final long PAUSE_MILLIS = 100;

  private final NodeImpl node;
  private final long term;
  private final PeerId peer;
  private final ReplicatorGroup replicators;
  private final Supplier<CompletableFuture<Boolean>> mayVote;
  private final Executor executor;
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final long begunMillis = Utils.monotonicMs();

  NewReplica(
      NodeImpl node,
      long term,
      HostPort address,
      Supplier<CompletableFuture<Boolean>> mayVote,
      Executor executor) {
    this.node = node;
    this.term = term;
    this.peer = JraftAddresses.peer(address);
    this.replicators = StalledReplicators.replicatorsOf(node);
    this.mayVote = mayVote;
    this.executor = executor;
  }

  /** Starts the replication. It has stopped again when the future completes. */
  CompletableFuture<Void> catchUp() {
    next(false);
    return end;
  }

  private void next(boolean votes) {
    var unused =
        CompletableFuture.runAsync(
                () -> step(votes),
                CompletableFuture.delayedExecutor(
                    votes ? 0 : PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor))
            .exceptionally(
                failure -> {
                  end.completeExceptionally(failure);
                  return null;
                });
  }

  private void step(boolean votes) {
    long now = Utils.monotonicMs();
    boolean silent =
        now - Math.max(begunMillis, replicators.getLastRpcSendTimestamp(peer)) > SILENCE_MILLIS;
    boolean over = votes || silent || now - begunMillis > LIMIT_MILLIS;
    if (!NodeActions.asLeader(node, term, () -> replicate(!over))) {
      end.completeExceptionally(new NotLeaderException("this replica does not lead"));
    } else if (votes) {
      end.complete(null);
    } else if (over) {
      String why =
          silent
              ? ("no coordinator accepts the log at %s; start it first (bootstrap: false, an empty"
                      + " directory), and check that it listens on this address")
                  .formatted(peer)
              : ("the coordinator at %s gets the log, but may not vote yet; check that it"
                      + " reaches the leader's raft address, and look at its log")
                  .formatted(peer);
      end.completeExceptionally(
          new GroupChangeException(GroupChangeException.Reason.UNREACHABLE, why));
    } else {
      var unused = mayVote.get().exceptionally(noAnswer -> false).thenAccept(this::next);
    }
  }

  private void replicate(boolean wanted) {
    if (wanted) {
      // Without a connection, this call only begins to open one, and the next step repeats it.
      replicators.addReplicator(peer, ReplicatorType.Follower, false);
    } else if (!NodeFacts.voters(node).contains(peer)) {
      replicators.stopReplicator(peer);
    }
  }
}
