package io.cairn.connect;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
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
   * So many may wait for their checkpoint, some 100 MB without their values; then the task is not
   * read until one is complete.
   */
  private static final int MOST = 500_000;

  private final String called;
  private final SourceTask task;
  private final SafeOffsets safe;

  /** Whether the task wants to hear of each record. */
  private final boolean each;

  /** Of the task's thread. */
  private final Queue<SourceRecord> waiting = new ArrayDeque<>();

  private long passed;
  private long confirmed;
  private boolean told;

  private final ExecutorService calls =
      Executors.newSingleThreadExecutor(
          work -> {
            Thread thread = new Thread(work, "confirm");
            thread.setDaemon(true);
            thread.setContextClassLoader(Confirmations.class.getClassLoader());
            return thread;
          });

  Confirmations(String called, SourceTask task, SafeOffsets safe) {
    this.called = called;
    this.task = task;
    this.safe = safe;
    this.each = hearsOfEach(task.getClass());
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

  /** A record is emitted, or left out. */
  void passed(SourceRecord record) {
    passed++;
    if (each) {
      waiting.add(
          record.newRecord(
              record.topic(),
              record.kafkaPartition(),
              record.keySchema(),
              record.key(),
              null,
              null,
              record.timestamp(),
              record.headers()));
    }
  }

  boolean areTooMany() {
    if (waiting.size() < MOST) {
      return false;
    }
    if (!told) {
      log.warn(
          "{} waits for a checkpoint: {} records are not confirmed; a shorter interval helps",
          called,
          MOST);
    }
    told = true;
    return true;
  }

  /** What is to be done once the checkpoint that is taken now is complete. */
  Runnable atCheckpoint(Offsets offsets) {
    long upTo = passed;
    return () -> {
      long count = upTo - confirmed;
      confirmed = upTo;
      told = false;
      safe.confirm(upTo, offsets);
      if (count == 0 || calls.isShutdown()) { // the input may have been divided anew
        return;
      }
      SourceRecord[] records = new SourceRecord[each ? (int) count : 0];
      for (int i = 0; i < records.length; i++) {
        records[i] = waiting.remove();
      }
      calls.execute(() -> confirm(records));
    };
  }

  @SuppressWarnings("NullAway") // there is no metadata without Kafka, as the contract allows
  private void confirm(SourceRecord[] records) {
    try {
      for (SourceRecord record : records) {
        task.commitRecord(record, null);
      }
      task.commit();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) { // the next checkpoint says it again
      log.warn("{} cannot note how far it is: {}", called, e.toString());
    }
  }

  void close() {
    var unused = calls.shutdownNow();
  }
}
