package io.cairn.kafka;

import org.apache.kafka.common.TopicPartition;

/**
 * How far a partition has been read, as checkpoints store it.
 *
 * @param partition the partition's number, or {@link #TOPIC} in an entry that only records that the
 *     job has begun to read the topic
 * @param offset the offset of the next message
 * @param end the offset at which a bounded input ends, or {@link #NEVER}
 */
record PartitionOffset(String topic, int partition, long offset, long end) {
  static final int TOPIC = -1;
  static final long NEVER = Long.MAX_VALUE;

  static PartitionOffset ofTopic(String topic) {
    return new PartitionOffset(topic, TOPIC, 0, 0);
  }

  static PartitionOffset of(TopicPartition partition, long offset, long end) {
    return new PartitionOffset(partition.topic(), partition.partition(), offset, end);
  }

  TopicPartition place() {
    return new TopicPartition(topic, partition);
  }
}
