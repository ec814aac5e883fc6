package io.cairn.kafka;

import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a message that may be too large out of a batch with a tiny one.
 *
 * <p>Kafka's producer splits a batch that the broker finds too large, but never below its estimate
 * of the largest message. That estimate leaves room for some 16 bytes. A tiny neighbour fits into
 * that room, so the pair is sent again and again until it times out, which looks like an outage.
 * The guard asks for a flush between a tiny message and one that is larger than all which its topic
 * has taken. Output that does not mix the two is never flushed. One thread uses it.
 */
final class BatchGuard {
  private static final int TINY_BYTES = 16;

  /** With more topics than this, their sizes are learnt again. */
  private static final int MOST_TOPICS = 10_000;

  /** The largest message that a topic has taken, and the largest that is on its way there. */
  private static final class Sizes {
    long taken;
    long sent;
  }

  private final Map<String, Sizes> topics = new HashMap<>();
  private final boolean learns;
  private boolean tinySent;
  private boolean largerSent;

  /**
   * Begins without any knowledge.
   *
   * @param learns false keeps all other messages from tiny ones; a message within 16 bytes of the
   *     limit is taken alone, and not with a neighbour
   */
  BatchGuard(boolean learns) {
    this.learns = learns;
  }

  /** Whether all that was sent must be flushed before this message is sent. */
  boolean needsFlushBefore(Message message) {
    if (!largerSent && !tinySent) {
      return false;
    }
    long size = MessageFault.sizeOf(message);
    return size <= TINY_BYTES ? largerSent : tinySent && size > sizesOf(message).taken;
  }

  void sent(Message message) {
    long size = MessageFault.sizeOf(message);
    if (size <= TINY_BYTES) {
      tinySent = true;
      return;
    }
    Sizes sizes = sizesOf(message);
    if (size > sizes.taken) {
      sizes.sent = Math.max(sizes.sent, size);
      largerSent = true;
    }
  }

  private Sizes sizesOf(Message message) {
    Sizes sizes = topics.get(message.topic());
    if (sizes == null) {
      sizes = new Sizes();
      topics.put(message.topic(), sizes);
    }
    return sizes;
  }

  /** Nothing is on its way any more. */
  void flushed(boolean allTaken) {
    if (largerSent) {
      for (Sizes sizes : topics.values()) {
        sizes.taken = allTaken && learns ? Math.max(sizes.taken, sizes.sent) : sizes.taken;
        sizes.sent = 0;
      }
    }
    if (topics.size() > MOST_TOPICS) {
      topics.clear();
    }
    tinySent = false;
    largerSent = false;
  }
}
