/**
 * The alarms, which tell an operator what needs attention. The HTTP API, the command line, the
 * dashboard and the metrics all show the same alarms.
 *
 * <p>An alarm is CRITICAL if users are affected now. Examples are a job that should run but does
 * not, three intervals without a checkpoint, and a store that does not answer. An alarm is a
 * WARNING if one more failure would affect users. Each alarm has a short cause and a remedy. Alarms
 * with the same cause are merged.
 *
 * <p>This package has no side effects, and depends only on the replicated state and the time. The
 * package {@code health} adds the alarms that need live observations, such as unreachable
 * coordinators. Begin with {@link io.cairn.coordinator.alarm.StateAlarms}.
 */
@NullMarked
package io.cairn.coordinator.alarm;

import org.jspecify.annotations.NullMarked;
