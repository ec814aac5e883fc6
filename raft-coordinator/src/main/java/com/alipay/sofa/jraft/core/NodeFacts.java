package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;

/**
 * Exposes a jraft node's current term and its voters. The node's own methods for these values are
 * package-private, which is why this class is in jraft's package. Each method here takes the node's
 * lock. Any thread may call the methods, even one that already holds that lock.
 */
public final class NodeFacts {
  private NodeFacts() {}

  /** Returns the latest term that the node knows. */
  public static long term(NodeImpl node) {
    return node.getCurrentTerm();
  }

  /**
   * Returns the voters. During a membership change, the result has both the old and the new voters,
   * and decisions need a majority of each.
   */
  public static ConfigurationEntry voters(NodeImpl node) {
    return node.getConf();
  }
}
