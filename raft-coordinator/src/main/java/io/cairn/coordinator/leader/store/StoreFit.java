package io.cairn.coordinator.leader.store;

import io.cairn.admin.answer.ReplicaInfo;
import org.jspecify.annotations.Nullable;

/**
 * Whether a coordinator's blob store is the store of its cluster.
 *
 * @param store the configured root, without a password
 * @param changed whether this coordinator has seen the cluster's checkpoints under another root
 * @param why what is wrong with the store; empty if nothing is known to be wrong
 * @param next the remedy; empty if nothing is known to be wrong
 */
public record StoreFit(Kind kind, String store, boolean changed, String why, String next) {
  /** The value for a coordinator whose store is known to be the right one. */
  public static final StoreFit RIGHT = new StoreFit(Kind.RIGHT, "", false, "", "");

  /** What is known about the store. */
  public enum Kind {
    /** The store is the cluster's. */
    RIGHT,
    /**
     * Nothing speaks against the store. It could not be read yet, or the cluster had no checkpoints
     * that would tell.
     */
    OPEN,
    /** The configuration names another store than before, and that one is not verified yet. */
    CHANGED,
    /** The cluster has checkpoints, and this is not their store. */
    WRONG
  }

  /** Returns what the other coordinators are told, or null if nothing is known to be wrong. */
  public ReplicaInfo.@Nullable WrongStore problem() {
    return why.isEmpty() ? null : new ReplicaInfo.WrongStore(store, changed, mayLead(), why, next);
  }

  /** Returns whether the coordinator may act as the leader. */
  public boolean mayLead() {
    return kind == Kind.RIGHT || kind == Kind.OPEN;
  }
}
