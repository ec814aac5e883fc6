/**
 * Sources and sinks for Apache Kafka topics, built on Kafka's own clients.
 *
 * <p>Begin reading at {@link io.cairn.kafka.Kafka}. {@code TopicSource} reads topics. {@code
 * TopicStore} writes the batches of an {@link io.cairn.api.outbox.Outbox}, and {@code
 * RefusalSearch} finds the messages that Kafka refuses. This package may use only those parts of
 * Cairn that the agent shares with jobs, which are the job API and the formats.
 */
@NullMarked
package io.cairn.kafka;

import org.jspecify.annotations.NullMarked;
