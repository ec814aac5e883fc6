/**
 * Connectors of Kafka Connect as a job's input and output, without Kafka.
 *
 * <p>Begin reading at {@link io.cairn.connect.Connector}. {@code ConnectSource} has a connector's
 * tasks on threads of their own, and their offsets in each checkpoint; {@code ConnectStore} gives a
 * connector what an {@link io.cairn.api.outbox.Outbox} has kept. Of Cairn only what the agent
 * shares with jobs may be used here: the job API and the formats. The connector and Kafka's API
 * come with the job.
 */
@NullMarked
package io.cairn.connect;

import org.jspecify.annotations.NullMarked;
