package io.cairn.kafka;

import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Where reading continues in a partition, and which log that position refers to.
 *
 * @param topicId the id of the topic, or an empty string if it is not known
 * @param offset the offset of the next message
 * @param leaderEpoch the leader epoch of the preceding message. It lets the broker detect that its
 *     log has been truncated since (Kafka's KIP-320).
 * @param end the offset at which a bounded input ends, or {@link PartitionOffset#NEVER}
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

  /**
   * Returns the position that the consumer has reached, but never one past the end of the input.
   */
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

  /** Returns the position in the form that Kafka's consumer takes. */
  OffsetAndMetadata forKafka() {
    return new OffsetAndMetadata(offset, leaderEpoch, "");
  }
}
