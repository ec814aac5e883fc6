package io.cairn.kafka;

import java.io.IOException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The queue from a source's fetcher thread to its task's thread. Messages and position changes
 * share the queue, so the task sees them in the order in which they happened.
 */
final class FetchQueue {
  /** The fetcher waits while this much is queued, which is about four polls of small messages. */
  private static final long MAX_BYTES = 4 << 20;

  /** The approximate memory that a message takes in addition to its key and value. */
  private static final int BYTES_PER_MESSAGE = 200;

  private final Queue<Item> items = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();
  private volatile @Nullable Thread waiting;
  private volatile @Nullable Throwable failure;

  /** An entry in the queue. */
  sealed interface Item {}

  /**
   * Fetched messages. They start at the positions that the task has reached after all earlier items
   * in the queue.
   */
  record Batch(ConsumerRecords<byte[], byte[]> messages, long bytes) implements Item {
    static Batch of(ConsumerRecords<byte[], byte[]> messages) {
      long bytes = BYTES_PER_MESSAGE;
      for (TopicPartition partition : messages.partitions()) {
        for (ConsumerRecord<byte[], byte[]> message : messages.records(partition)) {
          bytes += BYTES_PER_MESSAGE + message.serializedKeySize() + message.serializedValueSize();
        }
      }
      return new Batch(messages, bytes);
    }
  }

  /** A partition has been added, or its position has been moved. */
  record Placed(ReadPosition position) implements Item {}

  /** A partition has been removed for good. */
  record Removed(TopicPartition partition) implements Item {}

  /**
   * The job has begun to read these topics, so partitions that appear later are read from their
   * beginning.
   */
  record Begun(Set<String> topics) implements Item {}

  /** The source has continued although Kafka has lost messages. */
  record DataLoss() implements Item {}

  /** Adds an item without waiting. Call {@link #awaitRoom} before adding a batch. */
  void add(Item item) {
    if (item instanceof Batch batch) {
      bytes.addAndGet(batch.bytes());
    }
    items.add(item);
  }

  /** Waits for room up to the given time, and returns whether another batch may be added. */
  boolean awaitRoom(long millis) {
    if (bytes.get() >= MAX_BYTES) {
      waiting = Thread.currentThread();
      if (bytes.get() >= MAX_BYTES) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
      }
      waiting = null;
    }
    return bytes.get() < MAX_BYTES;
  }

  /** Records the failure with which the fetcher has ended. */
  void fail(Throwable why) {
    failure = why;
  }

  /**
   * Returns the next item, or null if there is none. This method never waits.
   *
   * @throws IOException if the fetcher has failed and all earlier items have been taken
   */
  @Nullable Item take() throws IOException {
    Throwable why = failure;
    Item item = items.poll();
    if (item instanceof Batch batch) {
      bytes.addAndGet(-batch.bytes());
      LockSupport.unpark(waiting);
    } else if (item == null && why != null) {
      throw why instanceof IOException known ? known : new IOException(why.toString(), why);
    }
    return item;
  }
}
