package io.cairn.kafka;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SinceLevel;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Stores and restores the positions of a Kafka source. A position consists of an offset and an
 * identity. The identity is the topic id and the leader epoch, which together say which log the
 * offset refers to.
 *
 * <p>Offsets and identities are kept in two separate operator states. So during a rolling upgrade,
 * a release that knows only the offsets can still restore a checkpoint. An administrator can also
 * drop just the identities. Only the task's thread may use this class.
 */
final class StoredPositions {
  static final String OFFSETS = "kafka-offsets";
  static final String IDENTITIES = "kafka-topic-ids";
  static final Serializer<PartitionIdentity> IDENTITY =
      Serializers.records(PartitionIdentity.class);

  private final OperatorState<PartitionOffset> offsets;
  private final @Nullable OperatorState<PartitionIdentity> identities;

  /**
   * The restored positions of all instances.
   *
   * @param topics the topics that the job has begun to read. Their new partitions are read from the
   *     beginning.
   * @param hasBegun whether the job was restored from a checkpoint
   */
  record Restored(Set<String> topics, List<ReadPosition> positions, boolean hasBegun) {}

  StoredPositions(TaskContext context) {
    offsets =
        context.operatorState(
            OFFSETS,
            Serializers.records(PartitionOffset.class),
            OperatorState.Redistribution.UNION);
    identities =
        context.formatLevel() < SinceLevel.KAFKA_TOPIC_IDS
            ? null
            : context.operatorState(IDENTITIES, IDENTITY, OperatorState.Redistribution.UNION);
  }

  /** Returns the restored positions. Call it before the first call of {@link #store}. */
  Restored restore(TaskContext context) {
    Map<TopicPartition, PartitionIdentity> known = new HashMap<>();
    if (identities != null) {
      identities.get().forEach(id -> known.put(new TopicPartition(id.topic(), id.partition()), id));
    }
    Set<String> topics = new TreeSet<>();
    List<ReadPosition> positions = new ArrayList<>();
    for (PartitionOffset stored : offsets.get()) {
      if (stored.partition() == PartitionOffset.TOPIC) {
        topics.add(stored.topic());
      } else {
        positions.add(position(stored, known.get(stored.place())));
      }
    }
    boolean hasBegun = !topics.isEmpty() || !positions.isEmpty() || context.restored().isPresent();
    return new Restored(topics, positions, hasBegun);
  }

  private static ReadPosition position(PartitionOffset stored, @Nullable PartitionIdentity id) {
    // Release 0.3.0 stored offsets past the end of a bounded input, without having read that far.
    long offset = Math.min(stored.offset(), stored.end());
    if (id == null || id.offset() != stored.offset()) {
      return new ReadPosition(stored.place(), "", offset, Optional.empty(), stored.end());
    }
    Optional<Integer> epoch =
        Optional.of(id.leaderEpoch()).filter(one -> one != PartitionIdentity.NO_EPOCH);
    return new ReadPosition(stored.place(), id.topicId(), offset, epoch, stored.end());
  }

  /** Sets the positions for the next snapshot. */
  void store(Collection<String> topics, List<ReadPosition> positions) {
    List<PartitionOffset> all = new ArrayList<>();
    topics.forEach(topic -> all.add(PartitionOffset.ofTopic(topic)));
    positions.forEach(at -> all.add(PartitionOffset.of(at.partition(), at.offset(), at.end())));
    offsets.set(all);
    if (identities != null) {
      identities.set(positions.stream().map(StoredPositions::identity).toList());
    }
  }

  private static PartitionIdentity identity(ReadPosition at) {
    return new PartitionIdentity(
        at.partition().topic(),
        at.partition().partition(),
        at.offset(),
        at.topicId(),
        at.leaderEpoch().orElse(PartitionIdentity.NO_EPOCH));
  }
}
