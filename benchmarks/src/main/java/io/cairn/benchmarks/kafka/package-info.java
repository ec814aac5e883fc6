/**
 * The benchmark suite {@code kafka}, which compares Cairn's Kafka source and sink with Kafka's own
 * clients and with Apache Flink in the same run. Begin reading at {@link
 * io.cairn.benchmarks.kafka.KafkaCommand}.
 */
@NullMarked
package io.cairn.benchmarks.kafka;

import org.jspecify.annotations.NullMarked;
