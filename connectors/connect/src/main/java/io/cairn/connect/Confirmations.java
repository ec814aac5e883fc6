package io.cairn.connect;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a connector's task which of its records are safe: those whose checkpoint is complete. It
 * may tell the outside then, as for a queue that deletes what was read; that has a thread of its
 * own.
 */
final class Confirmations {
  private static final Logger log = LoggerFactory.getLogger(Confirmations.class);

  /**
   * Records of so many bytes may wait for their checkpoint; then the task is not read until one is
   * complete. That is some 500,000 small records.
   */
  private static final long MOST_BYTES = 128 << 20;

  /** What a record takes in memory besides the text and bytes of its value. */
  private static final int RECORD_BYTES = 256;

  private static final int FIELD_BYTES = 24;

  private final String called;
  private final SafeOffsets safe;
  private final Failures failures;

  /** Set by the polling thread before the task gives its first record. */
  private volatile @Nullable SourceTask task;

  /** Whether the task wants to hear of each record. */
  private volatile boolean each;

  /** Debezium looks only at a record's offset, so the value need not be kept for it. */
  private volatile boolean needsValues;

  /** Of the task's thread. */
  private final Queue<SourceRecord> waiting = new ArrayDeque<>();

  private long passedBytes;
  private long confirmedBytes;
  private long passed;
  private long confirmed;
  private boolean told;

  private final ExecutorService calls =
      Executors.newSingleThreadExecutor(work -> Polling.thread(work, "confirm"));

  Confirmations(String called, SafeOffsets safe, Failures failures) {
    this.called = called;
    this.safe = safe;
    this.failures = failures;
  }

  /** The task that is to be told has started. */
  void started(SourceTask started) {
    task = started;
    each = hearsOfEach(started.getClass());
    needsValues = !DebeziumSettings.isDebezium(started.getClass().getName());
  }

  private static boolean hearsOfEach(Class<?> type) {
    try {
      return type.getMethod("commitRecord", SourceRecord.class, RecordMetadata.class)
              .getDeclaringClass()
          != SourceTask.class;
    } catch (NoSuchMethodException e) {
      return false;
    }
  }

  /** A record is emitted, or left out. The task gets this very object back, as in Connect. */
  void passed(SourceRecord record) {
    passed++;
    if (each) {
      SourceRecord kept = needsValues ? record : withoutValue(record);
      waiting.add(kept);
      passedBytes += RECORD_BYTES + bytesOf(kept.value());
    }
  }

  private static SourceRecord withoutValue(SourceRecord record) {
    return record.newRecord(
        record.topic(),
        record.kafkaPartition(),
        record.keySchema(),
        record.key(),
        null,
        null,
        record.timestamp(),
        record.headers());
  }

  /** Estimates the memory that a value takes. */
  private static long bytesOf(@Nullable Object value) {
    long bytes = 0;
    if (value instanceof byte[] array) {
      bytes = array.length;
    } else if (value instanceof ByteBuffer buffer) {
      bytes = buffer.remaining();
    } else if (value instanceof String text) {
      bytes = text.length();
    } else if (value instanceof Struct struct) {
      for (Field field : struct.schema().fields()) {
        bytes += FIELD_BYTES + bytesOf(struct.get(field));
      }
    } else if (value instanceof Map<?, ?> map) {
      bytes = bytesOf(map.values());
    } else if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        bytes += FIELD_BYTES + bytesOf(element);
      }
    }
    return bytes;
  }

  boolean areTooMany() {
    if (passedBytes - confirmedBytes < MOST_BYTES) {
      return false;
    }
    if (!told) {
      log.warn(
          "{} waits for a checkpoint: {} records are not confirmed; a shorter interval helps",
          called,
          waiting.size());
    }
    told = true;
    return true;
  }

  /** What is to be done once the checkpoint that is taken now is complete. */
  Runnable atCheckpoint(Offsets offsets) {
    long upTo = passed;
    long upToBytes = passedBytes;
    return () -> {
      long count = upTo - confirmed;
      confirmed = upTo;
      confirmedBytes = upToBytes;
      told = false;
      safe.confirm(upTo, offsets);
      SourceTask started = task;
      if (count == 0 || started == null) {
        return;
      }
      SourceRecord[] records = new SourceRecord[each ? (int) count : 0];
      for (int i = 0; i < records.length; i++) {
        records[i] = waiting.remove();
      }
      try {
        calls.execute(() -> confirm(started, records));
      } catch (RejectedExecutionException e) {
        log.debug("{} has stopped, and does not hear of {} records", called, count);
      }
    };
  }

  @SuppressWarnings("NullAway") // there is no metadata without Kafka, as the contract allows
  private void confirm(SourceTask started, SourceRecord[] records) {
    RuntimeException failure = null;
    try {
      for (SourceRecord record : records) {
        try {
          started.commitRecord(record, null);
        } catch (RuntimeException e) { // the other records are confirmed all the same
          failure = e;
        }
      }
      started.commit();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) { // the next checkpoint says it again
      failure = e;
    }
    if (failure != null) {
      log.warn("{} cannot note how far it is: {}", called, failures.describe(failure));
    }
  }

  /** Lets the task hear of the checkpoints that are complete, for so long at most, and ends. */
  void finish(Duration most) {
    calls.shutdown();
    try {
      boolean unused = calls.awaitTermination(most.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    var unused = calls.shutdownNow();
  }
}
