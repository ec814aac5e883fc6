/**
 * Topics of Apache Kafka as a job's input and output, by Kafka's own clients.
 *
 * <p>Begin reading at {@link io.cairn.kafka.Kafka}. {@code TopicSource} reads, {@code TopicStore}
 * writes what an {@link io.cairn.api.outbox.Outbox} hands it, and {@code RefusalSearch} finds the
 * messages that Kafka refuses. Of Cairn only what the agent shares with jobs may be used here: the
 * job API and the formats.
 */
@NullMarked
package io.cairn.kafka;

import org.jspecify.annotations.NullMarked;
