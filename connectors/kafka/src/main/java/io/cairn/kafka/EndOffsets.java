package io.cairn.kafka;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Asks the brokers where the partitions end. Their answers are the only proof that a partition is
 * idle: an empty poll and the consumer's cached lag look the same when the broker is unreachable.
 *
 * <p>The proof is the high watermark, not the last stable offset. Messages of an open transaction
 * lie between the two, and they may be older than anything that is written later.
 *
 * <p>The fetcher thread asks, the admin client's thread notes the answers, and the task's thread
 * reads them. So the proofs stay fresh however rarely the task polls.
 */
final class EndOffsets {
  private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int TIMEOUT_MILLIS = 5_000;

  private final Admin admin;
  private final boolean readsCommitted;
  private final Map<TopicPartition, Evidence> partitions = new ConcurrentHashMap<>();
  private long askedNanos = System.nanoTime() - EVERY_NANOS;

  /** Nothing that was written before {@code askedNanos} has this offset or a higher one. */
  private record Proof(long highWatermark, long askedNanos) {}

  /** What is known of the end of one partition. Any thread may read it. */
  static final class Evidence {
    private volatile @Nullable Proof proof;
    private volatile long fetched;
    private volatile long readable;
    private volatile boolean deleted;
    private volatile boolean asking;
    private volatile long heardNanos = System.nanoTime();
    private volatile @Nullable Throwable error;

    /**
     * The age in nanoseconds of the proof that nothing lies at this offset or behind it, or {@link
     * Long#MAX_VALUE} if there is none.
     */
    long ageOfEndAt(long offset, long nowNanos) {
      Proof last = proof;
      if (isDeletedAt(offset)) {
        return 0;
      }
      return last != null && offset == fetched && offset >= last.highWatermark()
          ? Math.max(0, nowNanos - last.askedNanos())
          : Long.MAX_VALUE;
    }

    /** Messages before this offset can be read, as far as the last answers tell. */
    long readable() {
      return deleted ? fetched : Math.max(readable, fetched);
    }

    /** Whether the broker has messages that the consumer could fetch and has not. */
    boolean hasUnfetched() {
      return readable() > fetched;
    }

    /** Whether the partition is deleted, and nothing from this offset on has been fetched. */
    boolean isDeletedAt(long offset) {
      return deleted && offset == fetched;
    }

    /** The consumer has come to this offset. */
    void fetchedTo(long offset) {
      fetched = offset;
    }

    /** Reading begins or is resumed, perhaps in another log, so earlier answers do not count. */
    void beginAt(long offset) {
      proof = null;
      readable = 0;
      deleted = false;
      fetched = offset;
      heardNanos = System.nanoTime();
    }

    /** Kafka says that there is no such partition, so nothing more will come of it. */
    void deleted() {
      deleted = true;
    }

    /** When the partition's leader last answered. */
    long heardNanos() {
      return heardNanos;
    }

    /** Why it has not answered since, if that is known. */
    @Nullable Throwable error() {
      return error;
    }

    private void answered(long highWatermark, long askedNanos, long fetchedThen) {
      // A log that ends before what was read from it is not the log that was read.
      proof = highWatermark < fetchedThen ? null : new Proof(highWatermark, askedNanos);
      heardNanos = System.nanoTime();
    }
  }

  EndOffsets(Admin admin, boolean readsCommitted) {
    this.admin = admin;
    this.readsCommitted = readsCommitted;
  }

  /** Any thread may call it. */
  Evidence of(TopicPartition partition) {
    return partitions.computeIfAbsent(partition, unused -> new Evidence());
  }

  void forget(TopicPartition partition) {
    partitions.remove(partition);
  }

  /** Asks, if it is time, for those partitions whose last question is not still open. */
  void refresh(Collection<TopicPartition> assigned) {
    long now = System.nanoTime();
    if (now - askedNanos < EVERY_NANOS) {
      return;
    }
    askedNanos = now;
    Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
    assigned.stream().filter(p -> !of(p).asking).forEach(p -> asked.put(p, OffsetSpec.latest()));
    if (asked.isEmpty()) {
      return;
    }
    Map<TopicPartition, Long> fetched = new HashMap<>();
    asked.keySet().forEach(partition -> fetched.put(partition, of(partition).fetched));
    ListOffsetsResult written = list(asked, IsolationLevel.READ_UNCOMMITTED);
    ListOffsetsResult stable =
        readsCommitted ? list(asked, IsolationLevel.READ_COMMITTED) : written;
    fetched.forEach((partition, offset) -> await(partition, written, stable, now, offset));
  }

  private ListOffsetsResult list(Map<TopicPartition, OffsetSpec> asked, IsolationLevel level) {
    return admin.listOffsets(asked, new ListOffsetsOptions(level).timeoutMs(TIMEOUT_MILLIS));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the callbacks note answers and failures
  private void await(
      TopicPartition partition,
      ListOffsetsResult written,
      ListOffsetsResult stable,
      long now,
      long fetched) {
    Evidence evidence = of(partition);
    evidence.asking = true;
    stable.partitionResult(partition).thenApply(end -> evidence.readable = end.offset());
    written
        .partitionResult(partition)
        .whenComplete(
            (end, failure) -> {
              if (failure == null) {
                evidence.answered(end.offset(), now, fetched);
              }
              evidence.error = failure;
              evidence.asking = false;
            });
  }
}
