/**
 * Runs Kafka Connect connectors as the sources and sinks of a job, without Kafka.
 *
 * <p>Begin reading at {@link io.cairn.connect.Connector}. {@code ConnectSource} runs a connector's
 * tasks on separate threads and stores their offsets in each checkpoint. A {@code Conversion} turns
 * their records into the job's records or changes. {@code PostgresTask} keeps Debezium's PostgreSQL
 * connector from missing changes. {@code ConnectStore} delivers the records of an {@link
 * io.cairn.api.outbox.Outbox} to a sink connector.
 *
 * <p>This package is part of a job's jar. So it may use only what the agent shares with jobs: the
 * job API and the formats, but not the libraries of the formats. The job provides the connector and
 * Kafka's API. Debezium is recognized only by its settings and by the names in its records, never
 * by its classes.
 */
@NullMarked
package io.cairn.connect;

import org.jspecify.annotations.NullMarked;
