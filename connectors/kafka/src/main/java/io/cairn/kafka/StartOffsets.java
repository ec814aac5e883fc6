package io.cairn.kafka;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Resolves a {@link Start} to offsets. It blocks until Kafka has answered. */
final class StartOffsets {

  private StartOffsets() {}

  /**
   * Throws an exception if {@link Start#offsets} names a partition that the source does not read.
   */
  static void check(Start start, Collection<TopicPartition> all) {
    Set<String> unknown = new TreeSet<>(start.offsets().keySet());
    all.forEach(partition -> unknown.remove(partition.toString()));
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "Start.offsets names "
              + unknown
              + ", which the source does not read; write TOPIC-PARTITION, as in orders-0");
    }
  }

  /**
   * Returns the first offset to read in each partition. The offset may have been given by the job
   * or taken from a consumer group. In those cases it is returned even if retention has deleted its
   * message, so that the first fetch reports the loss.
   */
  static Map<TopicPartition, Long> of(
      Start start, Collection<TopicPartition> partitions, Consumer<?, ?> consumer) {
    if (partitions.isEmpty()) {
      return Map.of();
    }
    Map<TopicPartition, Long> from =
        new HashMap<>(
            switch (start.from()) {
              case LATEST, TIME -> consumer.endOffsets(partitions);
              case EARLIEST, OFFSETS, GROUP -> consumer.beginningOffsets(partitions);
            });
    if (start.from() == Start.From.OFFSETS) {
      from.replaceAll((p, first) -> start.offsets().getOrDefault(p.toString(), first));
    } else if (start.from() == Start.From.GROUP) {
      for (var known : consumer.committed(Set.copyOf(partitions)).entrySet()) {
        if (known.getValue() != null) {
          from.put(known.getKey(), known.getValue().offset());
        }
      }
    } else if (start.from() == Start.From.TIME) {
      Map<TopicPartition, Long> times = new HashMap<>();
      partitions.forEach(partition -> times.put(partition, start.millis()));
      for (var first : consumer.offsetsForTimes(times).entrySet()) {
        if (first.getValue() != null) {
          from.put(first.getKey(), first.getValue().offset());
        }
      }
    }
    return from;
  }
}
