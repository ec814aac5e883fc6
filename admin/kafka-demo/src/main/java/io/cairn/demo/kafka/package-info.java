/**
 * The command {@code bin/cairn demo kafka}. This package uses the CLI's local cluster and Kafka's
 * clients.
 *
 * <p>Begin reading at {@link io.cairn.demo.kafka.KafkaDemo}.
 */
@NullMarked
package io.cairn.demo.kafka;

import org.jspecify.annotations.NullMarked;
