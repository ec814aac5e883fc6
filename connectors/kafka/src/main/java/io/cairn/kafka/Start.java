package io.cairn.kafka;

import java.time.Instant;
import java.util.Map;

/**
 * Where a job that starts from nothing begins to read. Partitions and topics that come later are
 * read from their beginning.
 *
 * @param from kind of beginning
 * @param millis of {@link From#TIME}, since 1970
 * @param offsets of {@link From#OFFSETS}
 */
public record Start(From from, long millis, Map<String, Long> offsets) {

  /** The kinds. */
  public enum From {
    EARLIEST,
    LATEST,
    GROUP,
    TIME,
    OFFSETS
  }

  /** With the oldest message that there is. */
  public static Start earliest() {
    return new Start(From.EARLIEST, 0, Map.of());
  }

  /** With what comes from now on. */
  public static Start latest() {
    return new Start(From.LATEST, 0, Map.of());
  }

  /** Where the consumer group stands that {@link TopicInput#group} names, else at the beginning. */
  public static Start group() {
    return new Start(From.GROUP, 0, Map.of());
  }

  /** With the first message that is not older. */
  public static Start at(Instant time) {
    return new Start(From.TIME, time.toEpochMilli(), Map.of());
  }

  /**
   * With these offsets; a partition that is not named is read from its beginning.
   *
   * @param offsets by partition, as Kafka's tools write it: {@code orders-0}
   */
  public static Start offsets(Map<String, Long> offsets) {
    return new Start(From.OFFSETS, 0, Map.copyOf(offsets));
  }
}
