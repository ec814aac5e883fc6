package io.cairn.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the offsets of complete checkpoints to a consumer group. The task's thread calls {@link
 * #offer}, and the fetcher thread calls all other methods.
 */
final class GroupOffsets {
  private static final Logger log = LoggerFactory.getLogger(GroupOffsets.class);

  /** How long a closing task waits for its last commit. */
  static final Duration LAST_COMMIT = Duration.ofSeconds(5);

  /** How often unchanged offsets are committed again, so that the group does not expire. */
  static final Duration REFRESH = Duration.ofMinutes(1);

  private final String group;
  private final Consumer<?, ?> consumer;
  private final AtomicReference<@Nullable Map<TopicPartition, OffsetAndMetadata>> uncommitted =
      new AtomicReference<>();
  private final LongSupplier nanoTime;

  /** The offsets that the group has been given since {@link #refreshedNanos}. */
  private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();

  private long refreshedNanos;
  private @Nullable Object sent;
  private boolean inFlight;
  private boolean warned;

  GroupOffsets(String group, Consumer<?, ?> consumer, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.refreshedNanos = nanoTime.getAsLong();
    this.group = group;
    this.consumer = consumer;
  }

  /** Sets the offsets to commit next. They replace any that have not been committed yet. */
  void offer(Map<TopicPartition, OffsetAndMetadata> offsets) {
    if (!offsets.isEmpty()) {
      uncommitted.set(offsets);
    }
  }

  /**
   * Sends the newest offsets once, without waiting. If that fails, the next checkpoint's offsets
   * make up for it.
   */
  // The maps are compared by identity, so that each checkpoint causes one try.
  @SuppressWarnings("ReferenceEquality")
  void commit() {
    Map<TopicPartition, OffsetAndMetadata> offsets = uncommitted.get();
    if (offsets == null || offsets == sent || inFlight) {
      return;
    }
    sent = offsets;
    Map<TopicPartition, OffsetAndMetadata> due = due(offsets);
    if (due.isEmpty()) {
      uncommitted.compareAndSet(offsets, null);
      return;
    }
    inFlight = true;
    consumer.commitAsync(
        due,
        (done, failure) -> {
          inFlight = false;
          if (failure == null) {
            committed.putAll(due);
            uncommitted.compareAndSet(offsets, null);
            warned = false;
          } else {
            failed(failure);
          }
        });
  }

  /**
   * Commits and waits for the answer. Use this method while the consumer is not being polled,
   * because an asynchronous commit would then never complete. After a temporary error, the next
   * call tries again.
   */
  void commitAndWait() {
    Map<TopicPartition, OffsetAndMetadata> offsets = uncommitted.get();
    if (offsets == null) {
      return;
    }
    try {
      Map<TopicPartition, OffsetAndMetadata> due = due(offsets);
      if (!due.isEmpty()) {
        consumer.commitSync(due, LAST_COMMIT);
        committed.putAll(due);
      }
    } catch (RetriableException | WakeupException e) {
      return;
    } catch (KafkaException e) {
      failed(e);
    }
    uncommitted.compareAndSet(offsets, null);
  }

  /**
   * Commits the final offsets and waits for the answer, because a later job may start from these
   * offsets with {@link Start#group}.
   */
  void flush() {
    long deadline = System.nanoTime() + LAST_COMMIT.toNanos();
    // There are two tries, because the wakeup that was meant to end the fetcher's poll may abort
    // the first try instead.
    for (int tries = 0; tries < 2 && System.nanoTime() - deadline < 0; tries++) {
      commitAndWait();
    }
    if (uncommitted.get() != null) {
      log.warn("the last offsets are not committed to group {}: Kafka does not answer", group);
    }
  }

  /** Returns the offsets that have changed, or all of them if it is time to refresh the group. */
  private Map<TopicPartition, OffsetAndMetadata> due(Map<TopicPartition, OffsetAndMetadata> all) {
    long now = nanoTime.getAsLong();
    if (now - refreshedNanos >= REFRESH.toNanos()) {
      refreshedNanos = now;
      committed.clear();
    }
    Map<TopicPartition, OffsetAndMetadata> due = new HashMap<>(all);
    due.entrySet().removeAll(committed.entrySet());
    committed.keySet().removeAll(due.keySet()); // A commit without an answer may have arrived.
    return due;
  }

  private void failed(Exception failure) {
    if (failure instanceof RetriableException || warned) {
      log.debug("offsets are not committed to group {}", group, failure);
    } else {
      warned = true;
      log.warn(
          "offsets are not committed to group {}, which requires Read permission and no active"
              + " members: {}",
          group,
          failure.toString());
    }
  }
}
