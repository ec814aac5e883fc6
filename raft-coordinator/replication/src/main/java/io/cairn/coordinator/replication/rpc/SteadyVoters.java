package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.NodeFacts;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.error.RaftError;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Checks that the set of voters has not changed during a linearizable read. This works around a
 * flaw in jraft.
 *
 * <p>While several voters are replaced in one step, a leader needs a majority of both the old and
 * the new voters. jraft's ReadIndex asks only the new ones. During a change from {a,b,c} to
 * {a,b,d}, a and d could confirm a leader that b and c have already replaced, and the read would
 * miss later writes. A read is therefore rejected if the voters changed while it ran. Such a change
 * takes only as long as one log entry, and the reader retries.
 */
public record SteadyVoters(NodeImpl node, LogId since) {
  /** After so long a wait for the node's lock, a read is tried again instead. */
  private static final long LOCK_MILLIS = 50;

  private static final Status CHANGING =
      new Status(RaftError.EAGAIN, "the members or the term are being changed just now");

  public static SteadyVoters of(NodeImpl node) {
    return new SteadyVoters(
        node, voters(node).map(ConfigurationEntry::getId).orElseGet(() -> new LogId(-1, -1)));
  }

  private static Optional<ConfigurationEntry> voters(NodeImpl node) {
    return NodeFacts.within(LOCK_MILLIS, node, () -> NodeFacts.voters(node));
  }

  /**
   * Runs {@code then} if the voters are unchanged, and {@code otherwise} if they have changed.
   *
   * <p>The check runs on the executor, because it could deadlock on the calling thread. jraft holds
   * its lock for pending reads while it reports a confirmed read, and the check also needs the
   * node's lock. Another thread may hold the node's lock while it waits for the lock for pending
   * reads.
   */
  public void ifStill(Executor executor, Runnable then, Consumer<Status> otherwise) {
    try {
      executor.execute(
          () -> {
            if (areStill()) {
              then.run();
            } else {
              otherwise.accept(CHANGING);
            }
          });
    } catch (RejectedExecutionException closed) {
      otherwise.accept(CHANGING);
    }
  }

  /**
   * Returns whether no change is in progress and none has happened since this object was created.
   */
  boolean areStill() {
    return voters(node).filter(now -> now.isStable() && now.getId().equals(since)).isPresent();
  }
}
