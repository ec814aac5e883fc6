/**
 * The coordinator's metrics, which docs/metrics.md lists.
 *
 * <p>This package reads the replicated state, the local replica and its disk. It must not know how
 * the metrics are served.
 *
 * <p>Nothing here runs on the apply thread. A value is either read at the time of a scrape, or
 * recorded when a future completes. Metrics that are read from the replicated state are equal on
 * all replicas and survive a failover. The alternative would be to increment counters whenever a
 * log entry is applied. Such counters would restart at 0 with each process, would differ between
 * replicas, and would slow down the handling of checkpoint acks.
 *
 * <p>Begin with {@link io.cairn.coordinator.metrics.ReplicaMeters}.
 */
@NullMarked
package io.cairn.coordinator.metrics;

import org.jspecify.annotations.NullMarked;
