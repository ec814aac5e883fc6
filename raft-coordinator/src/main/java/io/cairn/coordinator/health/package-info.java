/**
 * The health check of the cluster. It asks every coordinator for its status, compares the replicas,
 * and collects all alarms.
 *
 * <p>The package {@code alarm} raises the alarms that follow from the replicated state alone. This
 * package adds the alarms that need live observations, such as unreachable coordinators, full disks
 * and jobs that make no progress. It must not depend on {@code admin}.
 *
 * <p>Begin with {@link io.cairn.coordinator.health.HealthCheck}.
 */
@NullMarked
package io.cairn.coordinator.health;

import org.jspecify.annotations.NullMarked;
