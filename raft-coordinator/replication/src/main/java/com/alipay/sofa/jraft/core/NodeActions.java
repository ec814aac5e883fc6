package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;

/**
 * Changes a jraft node in ways that only its own package can. Each method takes the node's lock.
 */
public final class NodeActions {
  private NodeActions() {}

  /** Makes a leader step down into this term, unless it has reached that term already. */
  public static void raiseTerm(NodeImpl node, long term) {
    node.writeLock.lock();
    try {
      if (node.isLeader() && node.getCurrentTerm() < term) {
        node.increaseTermTo(
            term, new Status(RaftError.EHIGHERTERMREQUEST, "an agent knows a later term"));
      }
    } finally {
      node.writeLock.unlock();
    }
  }

  /**
   * Runs an action while the node cannot step down. Returns false if it does not lead in this term.
   */
  public static boolean asLeader(NodeImpl node, long term, Runnable action) {
    node.writeLock.lock();
    try {
      boolean leads =
          node.getCurrentTerm() == term
              && (node.isLeader() || node.getNodeState() == State.STATE_TRANSFERRING);
      if (leads) {
        action.run();
      }
      return leads;
    } finally {
      node.writeLock.unlock();
    }
  }
}
