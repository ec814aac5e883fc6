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
 * The partitions of one instance, as its task sees them: how far each has been emitted, and whether
 * it holds the watermark. Only the task's thread uses it.
 */
final class Partitions {
  /** The split of an instance without partitions, which is idle only while that is known. */
  private static final String PLACEHOLDER = "no-partition";

  /** From this format level on, every agent knows {@link InputSplit#idle(long)}. */
  private static final int AGED_PROOF_LEVEL = 7;

  /** A proof counts for so long if the runtime is told its age, and so allows for it. */
  private static final long AGED_PROOF_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Otherwise it counts for so long: until three later answers are missing. */
  private static final long FRESH_PROOF_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final TaskContext context;
  private final boolean tellsAge;
  private final EndOffsets ends;
  private final Map<TopicPartition, Reading> own = new LinkedHashMap<>();
  private @Nullable InputSplit placeholder;

  /** One partition. */
  static final class Reading {
    private final InputSplit part;
    private EndOffsets.Evidence evidence;
    private ReadPosition placed;
    private long next;
    private Optional<Integer> leaderEpoch;

    private Reading(InputSplit part, EndOffsets.Evidence evidence, ReadPosition at) {
      this.part = part;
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

    InputSplit part() {
      return part;
    }

    /** This message and all before it are read. */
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
    this.tellsAge = context.formatLevel() >= AGED_PROOF_LEVEL;
    this.ends = ends;
  }

  /** Adds a partition, or moves its position. */
  void place(ReadPosition at) {
    Reading reading = own.get(at.partition());
    EndOffsets.Evidence evidence = ends.of(at.partition());
    if (reading == null) {
      InputSplit part = context.inputSplit(at.partition().toString());
      own.put(at.partition(), new Reading(part, evidence, at));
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
    of(partition).part.end();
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
   * A batch that ends at these offsets has been emitted. The ends of transactions, and aborted
   * ones, take offsets too: they would count as left to read for ever.
   */
  void emitted(Map<TopicPartition, OffsetAndMetadata> next) {
    next.forEach(
        (partition, offset) -> {
          Reading reading = of(partition);
          reading.moveTo(reading.position().advancedTo(offset));
        });
  }

  /**
   * Says of each partition whether it is idle. Without proof it holds the watermark.
   *
   * @param allAreKnown whether Kafka has said lately that there are no others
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
        reading.part.pause(false);
      } else {
        report(reading.part, reading.evidence.ageOfEndAt(reading.next, nowNanos));
      }
    }
  }

  private void report(InputSplit part, long proofAgeNanos) {
    if (tellsAge && proofAgeNanos < AGED_PROOF_NANOS) {
      part.idle(proofAgeNanos);
    } else if (proofAgeNanos < FRESH_PROOF_NANOS) {
      part.idle();
    } else {
      part.pause(true);
    }
  }

  /** Whether each partition has been read to the end of the input. */
  boolean areEnded() {
    for (Reading reading : own.values()) {
      if (!reading.isAfterEnd(reading.next) && !reading.evidence.isDeletedAt(reading.next)) {
        return false;
      }
    }
    return true;
  }

  /** How many messages are there and not read, as far as the last answers tell. */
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

  /** The offsets for a consumer group. Kafka refuses those of deleted topics. */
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
