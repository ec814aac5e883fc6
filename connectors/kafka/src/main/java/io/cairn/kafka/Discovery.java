package io.cairn.kafka;

import io.cairn.api.TaskContext;
import io.cairn.kafka.TopicWatch.Listing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which partitions a source instance reads. It also chooses the start offset of each
 * partition that has no read position yet. A listing is one answer from Kafka about the source's
 * topics and their partitions. Only the thread that owns the consumer may use this class.
 */
final class Discovery {
  private static final Logger log = LoggerFactory.getLogger(Discovery.class);

  private final TopicInput<?> input;
  private final int instance;
  private final int parallelism;
  private final StoredPositions.Restored restored;
  private final Consumer<?, ?> consumer;

  /** The topics in which any instance has a position. */
  private final Set<String> followed = new HashSet<>();

  Discovery(
      TopicInput<?> input,
      TaskContext context,
      StoredPositions.Restored restored,
      Consumer<?, ?> consumer) {
    this.input = input;
    this.instance = context.instance();
    this.parallelism = context.parallelism();
    this.restored = restored;
    this.consumer = consumer;
    restored.positions().forEach(at -> followed.add(at.partition().topic()));
  }

  /** Returns whether this instance reads a partition. All instances apply the same rule. */
  private boolean isOwn(TopicPartition partition) {
    int first = Math.floorMod(partition.topic().hashCode(), parallelism);
    return (first + partition.partition()) % parallelism == instance;
  }

  /**
   * Returns this instance's share of the restored positions, including those in partitions that
   * Kafka does not currently list.
   */
  List<ReadPosition> restoredPositions() {
    return restored.positions().stream()
        .filter(at -> isOwn(at.partition()) && input.reads(at.partition().topic()))
        .map(at -> input.ends() ? at : at.endingAt(PartitionOffset.NEVER))
        .toList();
  }

  /**
   * Returns whether there are topics that the job has not begun to read. The job's {@link Start}
   * applies to those topics.
   */
  boolean hasNewTopics() {
    return !restored.hasBegun() || !restored.topics().containsAll(input.named());
  }

  /**
   * Returns the start positions of this instance's partitions in the topics that the job has not
   * begun to read. The job's {@link Start} determines these positions.
   */
  List<ReadPosition> start(Listing listing, SourceFailures failures) throws IOException {
    Set<String> absent = new TreeSet<>(input.named());
    absent.removeAll(restored.topics());
    absent.removeAll(listing.topics().keySet());
    if (!absent.isEmpty()) {
      boolean denied = absent.stream().anyMatch(listing.denied()::contains);
      absent.removeIf(topic -> denied && !listing.denied().contains(topic));
      throw new IOException(denied ? failures.denied(absent) : failures.missing(absent));
    }
    List<TopicPartition> all = partitions(listing);
    if (!restored.hasBegun()) {
      StartOffsets.check(input.start(), all);
    }
    List<TopicPartition> own =
        all.stream().filter(p -> isOwn(p) && !restored.topics().contains(p.topic())).toList();
    Map<TopicPartition, Long> ends = input.ends() ? consumer.endOffsets(own) : Map.of();
    List<ReadPosition> positions =
        positions(StartOffsets.of(input.start(), own, consumer), listing);
    listing.topics().keySet().stream()
        .filter(topic -> !restored.topics().contains(topic))
        .forEach(followed::add);
    return positions.stream()
        .map(at -> at.endingAt(ends.getOrDefault(at.partition(), PartitionOffset.NEVER)))
        .toList();
  }

  /**
   * Returns the start positions of the partitions that appeared after the job started. Such
   * partitions are read from their beginning.
   */
  List<ReadPosition> added(Listing listing, Set<TopicPartition> known) {
    List<TopicPartition> found =
        partitions(listing).stream().filter(p -> isOwn(p) && !known.contains(p)).toList();
    if (found.isEmpty() || input.ends()) {
      return List.of();
    }
    Map<TopicPartition, Long> from = new HashMap<>();
    List<TopicPartition> unsure = new ArrayList<>();
    for (TopicPartition partition : found) {
      if (input.named().contains(partition.topic()) && followed.contains(partition.topic())) {
        // If retention has already deleted messages, the first fetch reports the loss.
        from.put(partition, 0L);
      } else {
        // The topic may be old and may only now have become visible to the job. So reading starts
        // at its oldest message, and earlier deletions do not count as data loss.
        unsure.add(partition);
      }
    }
    if (!unsure.isEmpty()) {
      from.putAll(consumer.beginningOffsets(unsure, DataLosses.TIMEOUT));
    }
    from.forEach(
        (partition, first) -> {
          if (first > 0) {
            log.warn(
                "{} of {} is read from offset {}: the messages before it were deleted before the"
                    + " job found the partition",
                partition,
                input.kafka(),
                first);
          }
        });
    return positions(from, listing);
  }

  private static List<ReadPosition> positions(Map<TopicPartition, Long> from, Listing listing) {
    List<ReadPosition> positions = new ArrayList<>();
    from.forEach(
        (partition, offset) -> {
          TopicWatch.Topic topic = listing.topics().get(partition.topic());
          String id = topic == null ? "" : topic.id();
          positions.add(
              new ReadPosition(partition, id, offset, Optional.empty(), PartitionOffset.NEVER));
        });
    return positions;
  }

  private static List<TopicPartition> partitions(Listing listing) {
    List<TopicPartition> all = new ArrayList<>();
    listing
        .topics()
        .forEach(
            (name, topic) -> {
              for (int partition = 0; partition < topic.partitions(); partition++) {
                all.add(new TopicPartition(name, partition));
              }
            });
    return all;
  }
}
