package io.cairn.kafka;

import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a message that may be too large from sharing a producer batch with a tiny message.
 *
 * <p>When the broker rejects a batch as too large, Kafka's producer splits the batch. But it never
 * makes a batch smaller than its size estimate for the largest message, and that estimate is about
 * 16 bytes too high. A tiny message fits into those spare bytes, so it is never separated from the
 * large one. The pair is then sent again and again until it times out, which looks like an outage.
 *
 * <p>To prevent this, the guard asks for a flush between a tiny message and a large one. A message
 * counts as large if its topic has not yet accepted a message of that size. Output that does not
 * mix the two kinds causes no extra flush. This class is not thread-safe.
 */
final class BatchGuard {
  private static final int TINY_BYTES = 16;

  /** With more topics than this, all sizes are forgotten and learnt again. */
  private static final int MOST_TOPICS = 10_000;

  /** The sizes of the largest message that a topic has accepted, and of the largest in flight. */
  private static final class Sizes {
    long taken;
    long sent;
  }

  private final Map<String, Sizes> topics = new HashMap<>();
  private final boolean learns;
  private boolean tinySent;
  private boolean largerSent;

  /**
   * Creates a guard that knows no sizes yet.
   *
   * @param learns whether to remember the sizes that topics have accepted. If false, tiny messages
   *     are separated from all others. That is needed if a message is within 16 bytes of the
   *     topic's size limit. Kafka accepts such a message alone, but not together with a tiny
   *     message.
   */
  BatchGuard(boolean learns) {
    this.learns = learns;
  }

  /** Returns whether the producer must be flushed before this message is sent. */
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

  /** Records that no message is in flight any more. */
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
