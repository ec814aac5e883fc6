/**
 * {@code bin/cairn demo kafka}. It knows the local cluster of the {@code cairn} command, and
 * Kafka's clients; begin reading at {@link io.cairn.demo.kafka.KafkaDemo}.
 */
@NullMarked
package io.cairn.demo.kafka;

import org.jspecify.annotations.NullMarked;
