/**
 * Runs Flink's own connectors on Cairn, with real servers and under kills.
 *
 * <p>This module has Flink 2.2 on its class path, because the newest Kafka connector is built for
 * that version. Each test runs a program through faults while its input grows. Then Flink's
 * MiniCluster runs the same program on the complete input, and the two outputs must be equal. The
 * tests of table formats compare with the plain computation in {@code Lake} instead.
 *
 * <p>Begin reading at {@code KafkaIT}.
 */
package io.cairn.flink.connectors;
