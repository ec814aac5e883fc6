/**
 * The health check of the cluster, and the alarms, which tell an operator what needs attention. The
 * HTTP API, the command line, the dashboard and the metrics all show the same alarms.
 *
 * <p>An alarm is CRITICAL if users are affected now. Examples are a job that should run but does
 * not, three intervals without a checkpoint, and a store that does not answer. An alarm is a
 * WARNING if one more failure would affect users. Each alarm has a short cause and a remedy. Alarms
 * with the same cause are merged.
 *
 * <p>{@link io.cairn.coordinator.alarm.StateAlarms} raises the alarms that follow from the
 * replicated state and the time. {@link io.cairn.coordinator.alarm.HealthCheck} asks every
 * coordinator for its status, compares the replicas, and adds the alarms that need live
 * observations. This package must not depend on {@code admin}.
 */
@NullMarked
package io.cairn.coordinator.alarm;

import org.jspecify.annotations.NullMarked;
