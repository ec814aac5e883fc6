package io.cairn.kafka;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/**
 * Tells from the brokers' answers whether a source can read. Kafka's consumer itself never says so:
 * it tries again for ever and returns nothing. The fetcher thread reports here, and the task's
 * thread asks.
 */
final class FetchHealth {
  /** Longer than the election of a leader usually takes. */
  private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(8);

  /** Listings of a pattern are five seconds apart. */
  private static final long UNLISTED_NANOS = TimeUnit.SECONDS.toNanos(12);

  /** So long without a message, although the broker has some, is no slow fetch any more. */
  private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final SourceFailures failures;
  private final TopicWatch watch;
  private final EndOffsets ends;
  private volatile List<TopicPartition> assigned = List.of();
  private volatile long wellNanos = System.nanoTime();

  FetchHealth(SourceFailures failures, TopicWatch watch, EndOffsets ends) {
    this.failures = failures;
    this.watch = watch;
    this.ends = ends;
  }

  /** These partitions are being fetched. */
  void watch(List<TopicPartition> partitions) {
    assigned = partitions;
  }

  /** The consumer has delivered messages, or waits for the task to take them. */
  void delivering() {
    wellNanos = System.nanoTime();
  }

  boolean isListingFresh(long nowNanos) {
    return nowNanos - watch.heardNanos() < UNLISTED_NANOS;
  }

  /** Call it about once a second. */
  Optional<String> trouble() {
    long now = System.nanoTime();
    TopicPartition behind = null;
    for (TopicPartition partition : assigned) {
      EndOffsets.Evidence evidence = ends.of(partition);
      long silent = now - evidence.heardNanos();
      if (silent > SILENT_NANOS) {
        return Optional.of(failures.silent(partition.toString(), silent, evidence.error()));
      }
      if (evidence.hasUnfetched()) {
        behind = partition;
      }
    }
    if (!isListingFresh(now)) {
      return Optional.of(failures.silent("its topics", now - watch.heardNanos(), watch.error()));
    }
    if (behind == null) {
      wellNanos = now;
    } else if (now - wellNanos > STALLED_NANOS) {
      return Optional.of(
          "%s has messages in %s, but has delivered none for %d s: check its quotas and its log"
              .formatted(
                  failures.kafka(), behind, TimeUnit.NANOSECONDS.toSeconds(now - wellNanos)));
    }
    return Optional.empty();
  }
}
