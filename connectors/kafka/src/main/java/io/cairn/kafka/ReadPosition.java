package io.cairn.kafka;

import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Where reading goes on in a partition, and in which log. Immutable.
 *
 * @param topicId empty if it is not known
 * @param offset of the next message
 * @param leaderEpoch of the last message before that one. With it the broker can tell whether its
 *     log has been truncated since (Kafka's KIP-320).
 * @param end the offset at which the input ends, or {@link PartitionOffset#NEVER}
 */
record ReadPosition(
    TopicPartition partition,
    String topicId,
    long offset,
    Optional<Integer> leaderEpoch,
    long end) {

  boolean isAtEnd() {
    return offset >= end;
  }

  /** Moves on to where the consumer is, but never past the end: what lies there is not read. */
  ReadPosition advancedTo(OffsetAndMetadata next) {
    return next.offset() <= end
        ? at(next.offset(), next.leaderEpoch())
        : at(Math.max(offset, end), Optional.empty());
  }

  ReadPosition at(long next, Optional<Integer> epoch) {
    return new ReadPosition(partition, topicId, next, epoch, end);
  }

  ReadPosition inTopic(String id) {
    return new ReadPosition(partition, id, offset, leaderEpoch, end);
  }

  ReadPosition endingAt(long last) {
    return new ReadPosition(partition, topicId, offset, leaderEpoch, last);
  }

  /** The position as Kafka's consumer takes it. */
  OffsetAndMetadata forKafka() {
    return new OffsetAndMetadata(offset, leaderEpoch, "");
  }
}
