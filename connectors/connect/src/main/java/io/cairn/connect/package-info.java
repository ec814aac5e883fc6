/**
 * Connectors of Kafka Connect as a job's input and output, without Kafka.
 *
 * <p>Begin reading at {@link io.cairn.connect.Connector}. {@code ConnectSource} has a connector's
 * tasks on threads of their own, and their offsets in each checkpoint; a {@code Conversion} makes
 * the job's records or changes of theirs. {@code PostgresTask} guards Debezium's connector for
 * PostgreSQL against gaps in its log. {@code ConnectStore} gives a connector what an {@link
 * io.cairn.api.outbox.Outbox} has kept.
 *
 * <p>Of Cairn only what the agent shares with jobs may be used here: the job API and the formats.
 * The connector and Kafka's API come with the job. Debezium is known only by its settings and the
 * names in its records, never by its classes.
 */
@NullMarked
package io.cairn.connect;

import org.jspecify.annotations.NullMarked;
