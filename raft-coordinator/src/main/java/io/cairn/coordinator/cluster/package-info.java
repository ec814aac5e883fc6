/**
 * The cluster as one coordinator sees it: the local replica, an HTTP client for the other
 * coordinators, and the forwarding of requests to the leader.
 *
 * <p>This package must not know which routes exist or what a forwarded request means.
 *
 * <p>Begin with {@link io.cairn.coordinator.cluster.Cluster} and {@link
 * io.cairn.coordinator.cluster.LeaderRoute}.
 */
@NullMarked
package io.cairn.coordinator.cluster;

import org.jspecify.annotations.NullMarked;
