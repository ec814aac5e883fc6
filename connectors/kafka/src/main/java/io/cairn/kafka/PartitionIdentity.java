package io.cairn.kafka;

/**
 * The log that a stored {@link PartitionOffset} refers to, as a checkpoint has it from format level
 * 7 on. It applies only beside a stored offset with the same topic, partition and offset.
 *
 * @param topicId as Kafka prints it; empty if the broker gives topics no ids
 * @param leaderEpoch of the last message before the offset; {@link #NO_EPOCH} if it is not known
 */
record PartitionIdentity(
    String topic, int partition, long offset, String topicId, int leaderEpoch) {
  static final int NO_EPOCH = -1;
}
