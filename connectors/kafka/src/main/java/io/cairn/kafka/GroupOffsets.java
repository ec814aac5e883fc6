package io.cairn.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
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

  private final String group;
  private final Consumer<?, ?> consumer;
  private final AtomicReference<@Nullable Map<TopicPartition, OffsetAndMetadata>> uncommitted =
      new AtomicReference<>();
  private @Nullable Object sent;
  private boolean inFlight;
  private boolean warned;

  GroupOffsets(String group, Consumer<?, ?> consumer) {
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
  // The maps are compared by identity, so that each checkpoint causes a commit even if its offsets
  // are unchanged. This keeps the group from expiring.
  @SuppressWarnings("ReferenceEquality")
  void commit() {
    Map<TopicPartition, OffsetAndMetadata> offsets = uncommitted.get();
    if (offsets == null || offsets == sent || inFlight) {
      return;
    }
    sent = offsets;
    inFlight = true;
    consumer.commitAsync(
        offsets,
        (done, failure) -> {
          inFlight = false;
          if (failure == null) {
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
      consumer.commitSync(offsets, LAST_COMMIT);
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
