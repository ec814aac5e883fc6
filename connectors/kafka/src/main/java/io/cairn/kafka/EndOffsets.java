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
 * Asks the brokers for the end offsets of a source's partitions. Their answers are the only proof
 * that a partition is idle. An empty poll proves nothing, and neither does the consumer's cached
 * lag, because an unreachable broker gives the same results as an idle partition.
 *
 * <p>The proof uses Kafka's high watermark, not the last stable offset. The messages of an open
 * transaction lie between those two offsets. Their timestamps may be old, so the partition must not
 * count as idle until the transaction has ended.
 *
 * <p>The fetcher thread sends the requests, the admin client's thread records the answers, and the
 * task's thread reads them. So the proofs stay fresh even if the task rarely polls.
 */
final class EndOffsets {
  private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int TIMEOUT_MILLIS = 5_000;

  private final Admin admin;
  private final boolean readsCommitted;
  private final Map<TopicPartition, Evidence> partitions = new ConcurrentHashMap<>();
  private long askedNanos = System.nanoTime() - EVERY_NANOS;

  /** Proves that all messages written before {@code askedNanos} are below {@code highWatermark}. */
  private record Proof(long highWatermark, long askedNanos) {}

  /** What is known about the end of one partition. Any thread may read it. */
  static final class Evidence {
    private volatile @Nullable Proof proof;
    private volatile long fetched;
    private volatile long readable;
    private volatile boolean deleted;
    private volatile boolean asking;
    private volatile long answeredNanos = System.nanoTime();
    private volatile @Nullable Throwable error;

    /**
     * Returns the age in nanoseconds of the proof that there is no message at this offset or later,
     * or {@link Long#MAX_VALUE} if there is no such proof.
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

    /** Returns the offset up to which messages can be read, according to the last answers. */
    long readable() {
      return deleted ? fetched : Math.max(readable, fetched);
    }

    /** Returns whether the broker has readable messages that the consumer has not fetched. */
    boolean hasUnfetched() {
      return readable() > fetched;
    }

    /** Returns whether the partition has been deleted and fetching ended exactly at this offset. */
    boolean isDeletedAt(long offset) {
      return deleted && offset == fetched;
    }

    /** Records that the consumer has reached this offset. */
    void fetchedTo(long offset) {
      fetched = offset;
    }

    /**
     * Discards earlier answers when reading begins or resumes, because the log may be a new one.
     */
    void beginAt(long offset) {
      proof = null;
      readable = 0;
      deleted = false;
      fetched = offset;
      answeredNanos = System.nanoTime();
    }

    /** Records that the partition no longer exists, so that no more messages will come from it. */
    void deleted() {
      deleted = true;
    }

    /** Returns when the partition's leader last answered. */
    long answeredNanos() {
      return answeredNanos;
    }

    /** Returns why the last request failed, or null if it did not fail. */
    @Nullable Throwable error() {
      return error;
    }

    private void answered(long highWatermark, long askedNanos, long fetchedThen) {
      // If the log ends before the offset that was already fetched, the log has been truncated or
      // replaced. The answer then proves nothing.
      proof = highWatermark < fetchedThen ? null : new Proof(highWatermark, askedNanos);
      answeredNanos = System.nanoTime();
    }
  }

  EndOffsets(Admin admin, boolean readsCommitted) {
    this.admin = admin;
    this.readsCommitted = readsCommitted;
  }

  /** Returns what is known about a partition. Any thread may call this method. */
  Evidence of(TopicPartition partition) {
    return partitions.computeIfAbsent(partition, unused -> new Evidence());
  }

  void forget(TopicPartition partition) {
    partitions.remove(partition);
  }

  /** Sends new requests if they are due, except for partitions that still await an answer. */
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

  @SuppressWarnings("FutureReturnValueIgnored") // The callbacks record answers and failures.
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
