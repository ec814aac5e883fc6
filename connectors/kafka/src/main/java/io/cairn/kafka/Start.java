package io.cairn.kafka;

import java.time.Instant;
import java.util.Map;

/**
 * Where a Kafka source begins to read when its job has no checkpoint. Pass it to {@link
 * TopicInput#from}. Partitions and topics that appear later are always read from their beginning.
 *
 * @param from the kind of starting point
 * @param millis for {@link From#TIME}, the time in milliseconds since 1970
 * @param offsets for {@link From#OFFSETS}, the offset in each partition
 */
public record Start(From from, long millis, Map<String, Long> offsets) {

  /** The kinds of starting points, one for each factory method of {@link Start}. */
  public enum From {
    EARLIEST,
    LATEST,
    GROUP,
    TIME,
    OFFSETS
  }

  /** Starts with the oldest message that Kafka still has. */
  public static Start earliest() {
    return new Start(From.EARLIEST, 0, Map.of());
  }

  /** Starts with the messages that are written after the job has started. */
  public static Start latest() {
    return new Start(From.LATEST, 0, Map.of());
  }

  /**
   * Starts at the committed offsets of the consumer group that {@link TopicInput#group} names. A
   * partition without a committed offset is read from its beginning.
   */
  public static Start group() {
    return new Start(From.GROUP, 0, Map.of());
  }

  /** Starts with the first message whose timestamp is at or after the given time. */
  public static Start at(Instant time) {
    return new Start(From.TIME, time.toEpochMilli(), Map.of());
  }

  /**
   * Starts at the given offsets. Other partitions are read from their beginning.
   *
   * @param offsets the offset for each partition, which is named as in Kafka's tools: {@code
   *     orders-0}
   */
  public static Start offsets(Map<String, Long> offsets) {
    return new Start(From.OFFSETS, 0, Map.copyOf(offsets));
  }
}
