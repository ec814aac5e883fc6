package io.cairn.kafka;

import io.cairn.api.InputPart;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;

/** The partitions that one instance reads, and how far. Of the task's thread. */
final class Partitions {
  private final TopicInput<?> input;
  private final TaskContext context;
  private final Consumer<byte[], byte[]> consumer;
  private final Map<TopicPartition, Reading> own = new LinkedHashMap<>();

  /** Topics whose new partitions came later than the job. */
  private final Set<String> topics = new TreeSet<>();

  /** One partition. */
  static final class Reading {
    private final TopicPartition partition;
    private final InputPart part;
    private final long end;
    private long next;
    private long fetched;

    Reading(TopicPartition partition, InputPart part, long next, long end) {
      this.partition = partition;
      this.part = part;
      this.next = next;
      this.fetched = next;
      this.end = end;
    }

    InputPart part() {
      return part;
    }

    /** Everything before this offset is read. */
    void readTo(long offset) {
      next = offset;
    }

    boolean hasEnd() {
      return end != PartitionOffset.NEVER;
    }

    boolean isAfterEnd(long offset) {
      return offset >= end;
    }
  }

  Partitions(TopicInput<?> input, TaskContext context, Consumer<byte[], byte[]> consumer) {
    this.input = input;
    this.context = context;
    this.consumer = consumer;
  }

  /** By a rule that all instances know, so that each partition is read by one of them. */
  private boolean isOwn(TopicPartition partition) {
    int first = Math.floorMod(partition.topic().hashCode(), context.parallelism());
    return (first + partition.partition()) % context.parallelism() == context.instance();
  }

  /** Begins, or goes on where the checkpoint was taken, which knows of all instances. */
  void begin(List<PartitionOffset> restored, Set<TopicPartition> all) {
    Map<TopicPartition, PartitionOffset> before = new HashMap<>();
    for (PartitionOffset one : restored) {
      if (one.partition() == PartitionOffset.TOPIC) {
        topics.add(one.topic());
      } else {
        before.put(one.place(), one);
      }
    }
    Set<TopicPartition> fresh = new HashSet<>();
    for (TopicPartition partition : all) {
      PartitionOffset known = before.get(partition);
      if (known == null) {
        fresh.add(partition);
      } else if (isOwn(partition)) {
        read(partition, known.offset(), known.end());
      }
    }
    // A topic that fits a pattern was made since the checkpoint; one that is named was added to the
    // job.
    boolean begun = !restored.isEmpty() || context.restored().isPresent();
    if (!begun) {
      checkOffsets(all);
    }
    Set<TopicPartition> later = new HashSet<>(fresh);
    if (!begun || !input.named().isEmpty()) {
      later.removeIf(partition -> !topics.contains(partition.topic()));
    }
    fresh.removeAll(later);
    List<TopicPartition> beginning = take(fresh);
    Map<TopicPartition, Long> ends = input.ends() ? consumer.endOffsets(beginning) : Map.of();
    start(beginning)
        .forEach((p, from) -> read(p, from, ends.getOrDefault(p, PartitionOffset.NEVER)));
    add(later);
  }

  private void checkOffsets(Set<TopicPartition> all) {
    Set<String> unknown = new TreeSet<>(input.start().offsets().keySet());
    all.forEach(partition -> unknown.remove(partition.toString()));
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "Start.offsets names "
              + unknown
              + ", which the source does not read; write TOPIC-PARTITION, as in orders-0");
    }
  }

  /** Partitions that came later than the job: all that is in them is new to it. */
  void add(Set<TopicPartition> found) {
    List<TopicPartition> later = take(found);
    if (!input.ends()) {
      consumer.beginningOffsets(later).forEach((p, from) -> read(p, from, PartitionOffset.NEVER));
    }
    assign();
  }

  /** Notes their topics; returns those that are read here. */
  private List<TopicPartition> take(Set<TopicPartition> found) {
    found.forEach(partition -> topics.add(partition.topic()));
    return found.stream().filter(this::isOwn).toList();
  }

  /** The consumer has come so far. */
  void fetched(Map<TopicPartition, OffsetAndMetadata> next) {
    next.forEach((partition, offset) -> of(partition).fetched = offset.offset());
  }

  /**
   * All that was fetched is emitted. The ends of transactions, and aborted ones, take offsets too:
   * they would count as left to read for ever.
   */
  void emitted() {
    own.values().forEach(reading -> reading.next = Math.max(reading.next, reading.fetched));
  }

  private void read(TopicPartition partition, long from, long end) {
    own.put(partition, new Reading(partition, context.inputPart(partition.toString()), from, end));
  }

  private void assign() {
    consumer.assign(own.keySet());
    own.forEach((partition, reading) -> consumer.seek(partition, reading.next));
  }

  private Map<TopicPartition, Long> start(Collection<TopicPartition> partitions) {
    if (partitions.isEmpty()) {
      return Map.of();
    }
    return switch (input.start().from()) {
      case EARLIEST -> consumer.beginningOffsets(partitions);
      case LATEST -> consumer.endOffsets(partitions);
      case OFFSETS -> {
        Map<TopicPartition, Long> from = new HashMap<>(consumer.beginningOffsets(partitions));
        from.replaceAll((p, first) -> input.start().offsets().getOrDefault(p.toString(), first));
        yield from;
      }
      case GROUP -> {
        Map<TopicPartition, Long> from = new HashMap<>(consumer.beginningOffsets(partitions));
        consumer
            .committed(Set.copyOf(partitions))
            .forEach((p, known) -> from.computeIfPresent(p, (q, first) -> offset(known, first)));
        yield from;
      }
      case TIME -> {
        Map<TopicPartition, Long> times = new HashMap<>();
        long millis = input.start().millis();
        partitions.forEach(partition -> times.put(partition, millis));
        Map<TopicPartition, Long> from = new HashMap<>(consumer.endOffsets(partitions));
        for (var found : consumer.offsetsForTimes(times).entrySet()) {
          OffsetAndTimestamp first = found.getValue();
          if (first != null) {
            from.put(found.getKey(), first.offset());
          }
        }
        yield from;
      }
    };
  }

  @SuppressWarnings("ConstantValue") // a group need not know each partition
  private static long offset(OffsetAndMetadata known, long first) {
    return known == null ? first : Math.max(first, known.offset());
  }

  boolean areNone() {
    return own.isEmpty();
  }

  Reading of(TopicPartition partition) {
    Reading reading = own.get(partition);
    if (reading == null) {
      throw new IllegalStateException(partition + " is not read here");
    }
    return reading;
  }

  /** Those that have nothing now hold no time up. */
  void noteIdle(Set<TopicPartition> busy) {
    for (Reading reading : own.values()) {
      if (!busy.contains(reading.partition)
          && consumer.currentLag(reading.partition).orElse(1) == 0) {
        reading.part.idle();
      }
    }
  }

  /** Whether all is read, where the input has an end. Nothing that was fetched may be left. */
  boolean areEnded() {
    for (Reading reading : own.values()) {
      if (!reading.hasEnd()
          || !reading.isAfterEnd(Math.max(reading.next, consumer.position(reading.partition)))) {
        return false;
      }
    }
    return input.ends();
  }

  /** How many messages are there and not read, as far as the last answers tell. */
  long left() {
    long left = 0;
    for (Reading reading : own.values()) {

      long end =
          Math.min(reading.end, reading.fetched + consumer.currentLag(reading.partition).orElse(0));
      left += Math.max(0, end - reading.next);
    }
    return left;
  }

  List<PartitionOffset> offsets() {
    List<PartitionOffset> offsets = new ArrayList<>();
    topics.forEach(topic -> offsets.add(PartitionOffset.ofTopic(topic)));
    own.forEach((p, reading) -> offsets.add(PartitionOffset.of(p, reading.next, reading.end)));
    return offsets;
  }

  /** What Kafka is told of a group. */
  Map<TopicPartition, OffsetAndMetadata> forGroup() {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    own.forEach(
        (partition, reading) -> offsets.put(partition, new OffsetAndMetadata(reading.next)));
    return offsets;
  }
}
