/**
 * Runs a real Kafka broker and a real PostgreSQL server that can be made to fail. The package also
 * writes events to Kafka and reads the results from both servers. It knows nothing about Cairn, and
 * sees a job only through these servers. Begin reading at {@link
 * io.cairn.chaos.faults.servers.Servers}.
 */
@NullMarked
package io.cairn.chaos.faults.servers;

import org.jspecify.annotations.NullMarked;
