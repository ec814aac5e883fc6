package io.cairn.kafka;

import io.cairn.api.InputSplit;
import io.cairn.api.TaskContext;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one source instance, as its task sees them. This class tracks how far each
 * partition has been emitted, and whether the partition holds the watermark back. The runtime sees
 * each partition as a split with its own watermark. A partition counts as idle only if there is a
 * proof of idleness: a recent answer from the broker which shows that no unread message exists.
 * Only the task's thread may use this class.
 */
final class Partitions {
  /**
   * The name of the placeholder split that an instance has while it has no partitions. That split
   * is idle only while a recent list of partitions from Kafka confirms that the instance has none.
   */
  private static final String PLACEHOLDER = "no-partition";

  /**
   * How long a proof of idleness is valid if its age is reported to the runtime, which then takes
   * the age into account.
   */
  private static final long AGED_PROOF_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * How long a proof of idleness is valid if its age is not reported. End offsets are requested
   * every 500 ms, so after this time three answers are overdue.
   */
  private static final long FRESH_PROOF_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final TaskContext context;
  private final EndOffsets ends;
  private final Map<TopicPartition, Reading> own = new LinkedHashMap<>();
  private @Nullable InputSplit placeholder;

  /** The task's position in one partition. */
  static final class Reading {
    private final InputSplit split;
    private EndOffsets.Evidence evidence;
    private ReadPosition placed;
    private long next;
    private Optional<Integer> leaderEpoch;

    private Reading(InputSplit split, EndOffsets.Evidence evidence, ReadPosition at) {
      this.split = split;
      this.evidence = evidence;
      this.placed = at;
      this.next = at.offset();
      this.leaderEpoch = at.leaderEpoch();
    }

    private void moveTo(ReadPosition at) {
      placed = at;
      next = at.offset();
      leaderEpoch = at.leaderEpoch();
    }

    private ReadPosition position() {
      return placed.at(next, leaderEpoch);
    }

    InputSplit split() {
      return split;
    }

    /** Records that this message and all earlier ones have been read. */
    void passed(ConsumerRecord<?, ?> message) {
      next = message.offset() + 1;
      leaderEpoch = message.leaderEpoch();
    }

    boolean isAfterEnd(long offset) {
      return offset >= placed.end();
    }
  }

  Partitions(TaskContext context, EndOffsets ends) {
    this.context = context;
    this.ends = ends;
  }

  /** Adds a partition, or moves its position if it is already known. */
  void place(ReadPosition at) {
    Reading reading = own.get(at.partition());
    EndOffsets.Evidence evidence = ends.of(at.partition());
    if (reading == null) {
      InputSplit split = context.inputSplit(at.partition().toString());
      own.put(at.partition(), new Reading(split, evidence, at));
    } else {
      reading.evidence = evidence;
      reading.moveTo(at);
    }
    if (placeholder != null) {
      placeholder.end();
      placeholder = null;
    }
  }

  void remove(TopicPartition partition) {
    of(partition).split.end();
    own.remove(partition);
  }

  Reading of(TopicPartition partition) {
    Reading reading = own.get(partition);
    if (reading == null) {
      throw new IllegalStateException(partition + " is not read here");
    }
    return reading;
  }

  /**
   * Records that a batch has been emitted, and moves the positions to the offsets at which the
   * batch ends. The positions thereby skip transaction markers and aborted messages. Both have
   * offsets, and would otherwise count as lag forever.
   */
  void emitted(Map<TopicPartition, OffsetAndMetadata> next) {
    next.forEach(
        (partition, offset) -> {
          Reading reading = of(partition);
          reading.moveTo(reading.position().advancedTo(offset));
        });
  }

  /**
   * Reports for each partition whether it is idle. A partition without a proof of idleness holds
   * the watermark back.
   *
   * @param allAreKnown whether a recent listing has shown that there are no other partitions
   */
  void reportIdleness(long nowNanos, boolean allAreKnown) {
    if (own.isEmpty()) {
      if (placeholder == null) {
        placeholder = context.inputSplit(PLACEHOLDER);
      }
      report(placeholder, allAreKnown ? 0 : Long.MAX_VALUE);
    }
    for (Reading reading : own.values()) {
      if (reading.isAfterEnd(reading.next)) {
        reading.split.pause(false);
      } else {
        report(reading.split, reading.evidence.ageOfEndAt(reading.next, nowNanos));
      }
    }
  }

  private void report(InputSplit split, long proofAgeNanos) {
    if (proofAgeNanos < AGED_PROOF_NANOS) {
      split.idle(proofAgeNanos);
    } else if (proofAgeNanos < FRESH_PROOF_NANOS) {
      split.idle();
    } else {
      split.pause(true);
    }
  }

  /** Returns whether every partition has been read to the end of a bounded input. */
  boolean areEnded() {
    for (Reading reading : own.values()) {
      if (!reading.isAfterEnd(reading.next) && !reading.evidence.isDeletedAt(reading.next)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the lag in messages, according to the brokers' last answers. */
  long left() {
    long left = 0;
    for (Reading reading : own.values()) {
      long end = reading.placed.end();
      long last = end == PartitionOffset.NEVER ? reading.evidence.readable() : end;
      left += Math.max(0, last - reading.next);
    }
    return left;
  }

  List<ReadPosition> positions() {
    return own.values().stream().map(Reading::position).toList();
  }

  /**
   * Returns the offsets to commit to a consumer group. Deleted topics are left out, because Kafka
   * would refuse their offsets.
   */
  Map<TopicPartition, OffsetAndMetadata> forGroup() {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    own.forEach(
        (partition, reading) -> {
          if (!reading.evidence.isDeletedAt(reading.next)) {
            offsets.put(partition, reading.position().forKafka());
          }
        });
    return offsets;
  }
}
