package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks who the leader is and notifies the {@link LeadershipListener}s. A newly elected leader
 * becomes <em>ready</em>, and may act, once it has applied the first log entry of its term.
 *
 * <p>Only the apply thread reports changes. Any thread may call {@link #view}.
 */
final class LeadershipTracker {
  private final List<LeadershipListener> listeners = new ArrayList<>();
  private volatile Leadership view = Leadership.unknown(0);

  Leadership view() {
    return view;
  }

  /** Records that another replica leads. The id is null if the leader is unknown. */
  synchronized void following(@Nullable String leaderId, long term) {
    notifyLost();
    view = new Leadership(Optional.empty(), Optional.ofNullable(leaderId), newest(term));
    listeners.forEach(LeadershipListener::onFollowing);
  }

  /** Records that this replica has been elected but is not ready yet. */
  synchronized void elected(String selfId, Term term) {
    notifyLost();
    view = new Leadership(Optional.empty(), Optional.of(selfId), newest(term.value()));
  }

  /** Records that this replica is the leader and may act. */
  synchronized void ready(String selfId, Term term) {
    view = new Leadership(Optional.of(term), Optional.of(selfId), newest(term.value()));
    listeners.forEach(listener -> listener.onLeaderReady(term));
  }

  /** Adds a listener, and notifies it immediately if this replica is already a ready leader. */
  synchronized void subscribe(LeadershipListener listener) {
    listeners.add(listener);
    view.readyTerm().ifPresent(listener::onLeaderReady);
  }

  private void notifyLost() {
    Optional<Term> lost = view.readyTerm();
    if (lost.isPresent()) {
      view = Leadership.unknown(view.currentTerm());
      listeners.forEach(listener -> listener.onLeaderLost(lost.get()));
    }
  }

  private long newest(long term) {
    return Math.max(term, view.currentTerm());
  }
}
