package io.cairn.agent.session;

import io.cairn.protocol.v1.HeartbeatReply;
import java.util.concurrent.CompletableFuture;

/**
 * The wait of an agent that has been told to stop, while the leader moves its tasks away. The agent
 * says in its heartbeats that it is stopping, and each reply says whether it should stay. Only the
 * session's thread may use this class.
 */
final class TaskMoveWait {
  /** The time between two heartbeats while the agent waits, so that it ends without delay. */
  static final long HEARTBEAT_MILLIS = 100;

  /**
   * The wait ends after this long without a leader. An election takes less, so the coordinators are
   * probably stopping too.
   */
  static final long NO_LEADER_MILLIS = 5_000;

  private final CompletableFuture<Void> over = new CompletableFuture<>();
  private final long afterSequence;
  private long leaderSeenMillis;

  /** Begins the wait. {@code afterSequence} is the number of the last heartbeat before it. */
  TaskMoveWait(long afterSequence, long nowMillis) {
    this.afterSequence = afterSequence;
    this.leaderSeenMillis = nowMillis;
  }

  /** Returns a future that completes when waiting longer would not help. */
  CompletableFuture<Void> over() {
    return over;
  }

  /** Takes the leader's reply to a heartbeat. */
  void replied(HeartbeatReply reply, long nowMillis) {
    leaderSeenMillis = nowMillis;
    if (reply.getSequence() > afterSequence && !reply.getStay()) {
      over.complete(null);
    }
  }

  /** Must be called regularly while the agent has no session. */
  void hasNoLeader(boolean hasTasks, long nowMillis) {
    if (!hasTasks || nowMillis - leaderSeenMillis >= NO_LEADER_MILLIS) {
      over.complete(null);
    }
  }
}
