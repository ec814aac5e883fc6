package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Exposes a jraft node's current term and its voters. The node's own methods for these values are
 * package-private, which is why this class is in jraft's package. Each method here takes the node's
 * lock. Any thread may call the methods, even one that already holds that lock.
 */
public final class NodeFacts {
  private NodeFacts() {}

  /**
   * Asks a question that needs the node's lock, or returns nothing if that stays taken for the
   * given time. jraft holds the lock while it writes a new term to the disk, which may never
   * answer.
   */
  public static <T> Optional<T> within(long millis, NodeImpl node, Supplier<T> question) {
    try {
      if (!node.readLock.tryLock() && !node.readLock.tryLock(millis, TimeUnit.MILLISECONDS)) {
        return Optional.empty();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    try {
      return Optional.of(question.get());
    } finally {
      node.readLock.unlock();
    }
  }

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
