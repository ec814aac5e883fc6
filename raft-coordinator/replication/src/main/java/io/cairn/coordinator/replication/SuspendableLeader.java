package io.cairn.coordinator.replication;

import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a replica, so that its coordinator can be kept from acting as the leader. While it is
 * suspended, the users of this wrapper see a replica that does not lead. The wrapper also holds the
 * process's {@link LogTrust}.
 *
 * <p>The replica may still be Raft's leader, because no other coordinator may be fit to lead
 * either. It then keeps confirming reads, so that the cluster can say what is wrong. This class is
 * thread-safe.
 */
public final class SuspendableLeader implements ReplicatedState {
  private final ReplicatedState replica;
  private final String selfId;
  private final LogTrust trust;
  private final List<LeadershipListener> listeners = new ArrayList<>();
  private volatile boolean suspended;
  private @Nullable Term ready;

  private SuspendableLeader(ReplicatedState replica, String selfId, boolean suspended) {
    this.replica = replica;
    this.selfId = selfId;
    this.trust = LogTrust.watching(replica);
    this.suspended = suspended;
  }

  /** Wraps the replica of the coordinator with this id. */
  public static SuspendableLeader of(ReplicatedState replica, String selfId, boolean suspended) {
    SuspendableLeader wrapper = new SuspendableLeader(replica, selfId, suspended);
    replica.subscribe(wrapper.new Changes());
    return wrapper;
  }

  private final class Changes implements LeadershipListener {
    @Override
    public void onLeaderReady(Term term) {
      synchronized (SuspendableLeader.this) {
        ready = term;
        if (!suspended) {
          listeners.forEach(listener -> listener.onLeaderReady(term));
        }
      }
    }

    @Override
    public void onLeaderLost(Term term) {
      synchronized (SuspendableLeader.this) {
        ready = null;
        if (!suspended) {
          listeners.forEach(listener -> listener.onLeaderLost(term));
        }
      }
    }

    @Override
    public void onFollowing() {
      synchronized (SuspendableLeader.this) {
        listeners.forEach(LeadershipListener::onFollowing);
      }
    }
  }

  /** Suspends or resumes the leader. The listeners learn of it as of a change of leader. */
  public synchronized void suspend(boolean suspend) {
    if (suspend == suspended) {
      return;
    }
    suspended = suspend;
    Term term = ready;
    if (term != null && suspend) {
      listeners.forEach(listener -> listener.onLeaderLost(term));
    } else if (term != null) {
      listeners.forEach(listener -> listener.onLeaderReady(term));
    }
  }

  @Override
  public Leadership leadership() {
    Leadership view = replica.leadership();
    return suspended && view.leaderId().filter(selfId::equals).isPresent()
        ? Leadership.unknown(view.currentTerm())
        : view;
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Term term, List<Event> events) {
    return suspended
        ? CompletableFuture.failedFuture(new NotLeaderException(selfId + " must not lead now"))
        : trust.guard(replica.state(), events, () -> replica.propose(term, events));
  }

  @Override
  public synchronized void subscribe(LeadershipListener listener) {
    listeners.add(listener);
    if (ready != null && !suspended) {
      listener.onLeaderReady(ready);
    }
  }

  @Override
  public void subscribe(AppliedListener listener) {
    replica.subscribe(listener);
  }

  @Override
  public ClusterState state() {
    return replica.state();
  }

  @Override
  public long appliedIndex() {
    return replica.appliedIndex();
  }

  @Override
  public CompletableFuture<ClusterState> readLinearizable() {
    return replica.readLinearizable();
  }

  @Override
  public void explainHandover(String reason, boolean lacksAgents) {
    replica.explainHandover(reason, lacksAgents);
  }

  @Override
  public boolean transferLeadership() {
    return replica.transferLeadership();
  }

  @Override
  public boolean transferLeadershipExcept(Set<String> ids) {
    return replica.transferLeadershipExcept(ids);
  }

  @Override
  public LogTrust trust() {
    return trust;
  }

  @Override
  public void raiseTerm(long term) {
    replica.raiseTerm(term);
  }

  @Override
  public Lateness lateness() {
    return replica.lateness();
  }

  @Override
  public void close() {
    replica.close();
  }
}
