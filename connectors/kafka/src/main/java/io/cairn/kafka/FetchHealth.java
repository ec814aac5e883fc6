package io.cairn.kafka;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/**
 * Judges from the brokers' answers whether a source is able to read. Kafka's consumer never reports
 * an outage itself: it retries forever and returns no messages. The fetcher thread updates this
 * object, and the task's thread queries it.
 */
final class FetchHealth {
  /**
   * A broker counts as unreachable after this time without an answer. A leader election usually
   * takes less.
   */
  private static final long NO_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(8);

  /**
   * Kafka's last answer about the source's topics (the listing) counts as fresh for this long.
   * Listings are requested at intervals of up to five seconds.
   */
  private static final long UNLISTED_NANOS = TimeUnit.SECONDS.toNanos(12);

  /**
   * Fetching counts as stalled if no message arrives for this long although the broker has some.
   */
  private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final SourceFailures failures;
  private final TopicWatch watch;
  private final EndOffsets ends;
  private volatile List<TopicPartition> assigned = List.of();
  private volatile long healthyNanos = System.nanoTime();

  FetchHealth(SourceFailures failures, TopicWatch watch, EndOffsets ends) {
    this.failures = failures;
    this.watch = watch;
    this.ends = ends;
  }

  /** Sets the partitions that are being fetched. */
  void watch(List<TopicPartition> partitions) {
    assigned = partitions;
  }

  /** Records that the consumer has fetched messages, even if the task has not taken them yet. */
  void delivering() {
    healthyNanos = System.nanoTime();
  }

  boolean isListingFresh(long nowNanos) {
    return nowNanos - watch.answeredNanos() < UNLISTED_NANOS;
  }

  /** Returns why the source cannot read, if it cannot. Call this method about once a second. */
  Optional<String> trouble() {
    long now = System.nanoTime();
    TopicPartition behind = null;
    for (TopicPartition partition : assigned) {
      EndOffsets.Evidence evidence = ends.of(partition);
      long unansweredNanos = now - evidence.answeredNanos();
      if (unansweredNanos > NO_ANSWER_NANOS) {
        return Optional.of(
            failures.notAnswering(partition.toString(), unansweredNanos, evidence.error()));
      }
      if (evidence.hasUnfetched()) {
        behind = partition;
      }
    }
    if (!isListingFresh(now)) {
      return Optional.of(
          failures.notAnswering("its topics", now - watch.answeredNanos(), watch.error()));
    }
    if (behind == null) {
      healthyNanos = now;
    } else if (now - healthyNanos > STALLED_NANOS) {
      return Optional.of(
          "%s has messages in %s, but has delivered none for %d s: check its quotas and its log"
              .formatted(
                  failures.kafka(), behind, TimeUnit.NANOSECONDS.toSeconds(now - healthyNanos)));
    }
    return Optional.empty();
  }
}
