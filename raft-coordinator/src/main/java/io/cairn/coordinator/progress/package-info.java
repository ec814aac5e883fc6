/**
 * Whether jobs get on: how fast their tasks are, who holds up whom, when they will have caught up,
 * and which stand still although there is something to do. Checkpoints say nothing of that: they
 * complete while no record moves. Records that move say nothing of what arrives, either: {@link
 * io.cairn.coordinator.progress.TroubleRules} judges a job by its stores and its watermarks.
 *
 * <p>Knows what agents' heartbeats tell, and the graphs of the jobs. The leader's memory: it is not
 * logged, and a new leader has it after some seconds. Must not know sessions, HTTP or alarms.
 *
 * <p>Begin with {@link io.cairn.coordinator.progress.JobProgress}, the rules; {@link
 * io.cairn.coordinator.progress.ReportedProgress} holds what was heard.
 */
@NullMarked
package io.cairn.coordinator.progress;

import org.jspecify.annotations.NullMarked;
