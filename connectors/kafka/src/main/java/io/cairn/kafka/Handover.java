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
 * The queue from a source's fetcher thread to its task's thread. Messages and changes of positions
 * share it, so that the task sees them in the order in which they happened.
 */
final class Handover {
  /** The fetcher waits while so much is queued: about four polls of small messages. */
  private static final long MAX_BYTES = 4 << 20;

  /** What a message takes in memory beside its key and value, roughly. */
  private static final int BYTES_PER_MESSAGE = 200;

  private final Queue<Item> items = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();
  private volatile @Nullable Thread waiting;
  private volatile @Nullable Throwable failure;

  /** Something that the task's thread is to know. */
  sealed interface Item {}

  /** Messages that follow the positions known so far. */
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

  /** A partition is new, or is read from another position. */
  record Placed(ReadPosition position) implements Item {}

  /** A partition is gone for good. */
  record Removed(TopicPartition partition) implements Item {}

  /** Every instance's partitions of these topics have been given a position. */
  record Begun(Set<String> topics) implements Item {}

  /** The source has gone on although Kafka has lost messages. */
  record DataLoss() implements Item {}

  /** Adds an item at once. Before a batch, call {@link #awaitRoom}. */
  void add(Item item) {
    if (item instanceof Batch batch) {
      bytes.addAndGet(batch.bytes());
    }
    items.add(item);
  }

  /** Waits at most so long, and says whether another batch may be added. */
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

  /** The fetcher has ended with this failure. */
  void fail(Throwable why) {
    failure = why;
  }

  /**
   * Returns the next item, or null if there is none now. It never waits.
   *
   * @throws IOException the fetcher's failure, once everything before it has been taken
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
