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
 * Tells the task of a Kafka Connect source connector which of its records are in a completed
 * checkpoint. This is called confirming the records. The task may then acknowledge them in its
 * external system, such as a queue that deletes what has been read. The calls to the task may
 * block, so they run on a separate thread.
 */
final class Confirmations {
  private static final Logger log = LoggerFactory.getLogger(Confirmations.class);

  /**
   * The memory limit for unconfirmed records, which is enough for about 500,000 small records. At
   * this limit, the source stops reading from the task until a checkpoint completes.
   */
  private static final long MAX_BYTES = 128 << 20;

  /** The estimated memory of a record, not counting the text and bytes of its value. */
  private static final int RECORD_BYTES = 256;

  private static final int FIELD_BYTES = 24;

  private final String displayName;
  private final SafeOffsets safe;
  private final Failures failures;

  /** The connector's task. The polling thread sets it before the task returns its first record. */
  private volatile @Nullable SourceTask task;

  /** Whether the task overrides {@code commitRecord}, and so needs a call for each record. */
  private volatile boolean commitsEachRecord;

  /** Whether unconfirmed records are kept with their values. Debezium needs only their offsets. */
  private volatile boolean needsValues;

  /**
   * The unconfirmed records. This queue and the counters below are used only by the thread that
   * runs the Cairn source, and never by the connector's threads.
   */
  private final Queue<SourceRecord> waiting = new ArrayDeque<>();

  private long passedBytes;
  private long confirmedBytes;
  private long passed;
  private long confirmed;
  private boolean warned;

  private final ExecutorService calls =
      Executors.newSingleThreadExecutor(work -> Polling.thread(work, "confirm"));

  Confirmations(String displayName, SafeOffsets safe, Failures failures) {
    this.displayName = displayName;
    this.safe = safe;
    this.failures = failures;
  }

  /** Sets the connector's task once it has started. */
  void started(SourceTask started) {
    task = started;
    commitsEachRecord = overridesCommitRecord(started.getClass());
    needsValues = !DebeziumSettings.isDebezium(started.getClass().getName());
  }

  private static boolean overridesCommitRecord(Class<?> type) {
    try {
      return type.getMethod("commitRecord", SourceRecord.class, RecordMetadata.class)
              .getDeclaringClass()
          != SourceTask.class;
    } catch (NoSuchMethodException e) {
      return false;
    }
  }

  /**
   * Notes that a record has been emitted or skipped. As in Kafka Connect, the same object is later
   * passed to the task's {@code commitRecord}. Only Debezium's tasks get a copy instead, which
   * lacks the value.
   */
  void passed(SourceRecord record) {
    passed++;
    if (commitsEachRecord) {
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
    if (passedBytes - confirmedBytes < MAX_BYTES) {
      return false;
    }
    if (!warned) {
      log.warn(
          "{} waits for a checkpoint: {} records are not confirmed; shorten the checkpoint"
              + " interval",
          displayName,
          waiting.size());
    }
    warned = true;
    return true;
  }

  /**
   * Returns an action that confirms all records so far. Call this method when a checkpoint is
   * taken, and run the action when that checkpoint has completed.
   */
  Runnable atCheckpoint(Offsets offsets) {
    long upTo = passed;
    long upToBytes = passedBytes;
    return () -> {
      long count = upTo - confirmed;
      confirmed = upTo;
      confirmedBytes = upToBytes;
      warned = false;
      safe.confirm(upTo, offsets);
      SourceTask started = task;
      if (count == 0 || started == null) {
        return;
      }
      SourceRecord[] records = new SourceRecord[commitsEachRecord ? (int) count : 0];
      for (int i = 0; i < records.length; i++) {
        records[i] = waiting.remove();
      }
      try {
        calls.execute(() -> confirm(started, records));
      } catch (RejectedExecutionException e) {
        log.debug("{} has stopped, so {} records are not confirmed to it", displayName, count);
      }
    };
  }

  // Without Kafka there is no record metadata. The contract of commitRecord allows passing null.
  @SuppressWarnings("NullAway")
  private void confirm(SourceTask started, SourceRecord[] records) {
    RuntimeException failure = null;
    try {
      for (SourceRecord record : records) {
        try {
          started.commitRecord(record, null);
        } catch (RuntimeException e) { // The other records are still confirmed.
          failure = e;
        }
      }
      started.commit();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) { // The next checkpoint commits again.
      failure = e;
    }
    if (failure != null) {
      log.warn("{} cannot commit its progress: {}", displayName, failures.describe(failure));
    }
  }

  /** Waits for pending confirmations for at most the given time, and then stops the thread. */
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
