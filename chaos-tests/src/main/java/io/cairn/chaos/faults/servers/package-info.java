/**
 * A real Kafka and a real PostgreSQL that can fail, the events that are written to the first, and
 * what arrives in both. Knows nothing of Cairn: it sees a job only through these servers. Begin
 * with {@link io.cairn.chaos.faults.servers.Servers}.
 */
@NullMarked
package io.cairn.chaos.faults.servers;

import org.jspecify.annotations.NullMarked;
