/**
 * Automatic scaling: a job with a range of parallelism follows its load.
 *
 * <p>{@link io.cairn.coordinator.scaling.Autoscaler} measures the load on the leader, from the
 * counters in the agents' heartbeats. {@code ScalingRule} is the pure function that decides, so
 * begin there. Its input and its result are in the Raft log, so a new leader goes on where the old
 * one stopped. A step is an ordinary rescale. This package knows neither HTTP nor sessions.
 */
@NullMarked
package io.cairn.coordinator.scaling;

import org.jspecify.annotations.NullMarked;
