/**
 * The coordinator's metrics, which docs/metrics.md lists.
 *
 * <p>This package reads the replicated state, the local replica and its disk. It must not know how
 * the metrics are served.
 *
 * <p>Nothing here runs on the apply thread. A value is either read at the time of a scrape, or
 * recorded where a future completes. Metrics from the replicated state are equal on all replicas
 * and survive a failover. If counters were instead incremented as entries are applied, they would
 * restart at 0, differ between replicas, and slow down the acks.
 *
 * <p>Begin with {@link io.cairn.coordinator.metrics.ReplicaMeters}.
 */
@NullMarked
package io.cairn.coordinator.metrics;

import org.jspecify.annotations.NullMarked;
