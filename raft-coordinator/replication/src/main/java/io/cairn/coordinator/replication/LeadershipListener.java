package io.cairn.coordinator.replication;

/**
 * Is notified when this replica gains or loses leadership. Each call of {@link #onLeaderReady} is
 * followed by exactly one call of {@link #onLeaderLost} for the same term, before the next term is
 * reported.
 *
 * <p>The methods are called in order and never concurrently. They must not block, and should only
 * enqueue work.
 */
public interface LeadershipListener {
  /**
   * Called when this leader has applied an entry of its own term. Its state is then complete, and
   * it may act.
   */
  void onLeaderReady(Term term);

  /** Called when this replica no longer leads. Proposals for that term fail from now on. */
  void onLeaderLost(Term term);

  /**
   * Called when another replica has become the leader, or the leader has become unknown. {@link
   * ReplicatedState#leadership} has the details.
   */
  default void onFollowing() {}
}
