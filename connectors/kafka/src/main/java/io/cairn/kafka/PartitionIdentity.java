package io.cairn.kafka;

/**
 * Identifies the log that a stored {@link PartitionOffset} refers to. Checkpoints contain these
 * identities from format level 7 on. An identity is used only if a stored offset has the same
 * topic, partition and offset.
 *
 * @param topicId the topic's id as Kafka prints it, or an empty string if the broker has no topic
 *     ids
 * @param leaderEpoch the leader epoch of the last message before the offset, or {@link #NO_EPOCH}
 */
record PartitionIdentity(
    String topic, int partition, long offset, String topicId, int leaderEpoch) {
  static final int NO_EPOCH = -1;
}
