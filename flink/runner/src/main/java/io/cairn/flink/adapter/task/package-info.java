/**
 * Runs one subtask of a Flink vertex as a bare operator of Cairn. A bare operator exchanges raw
 * bytes with other tasks, and serializes and partitions its records itself.
 *
 * <p>Flink's own classes build the operator chain, serialize and partition the records, and merge
 * the watermarks. This package replaces what a TaskManager gives to a task: its thread, its
 * network, its checkpoint protocol and its environment. This package knows nothing of how state is
 * stored, or of how operator coordinators run.
 *
 * <p>Begin reading at {@link io.cairn.flink.adapter.task.Subtask}.
 *
 * <p>Flink's mailbox model is the specification of a task. The control task's events and notices
 * travel as replies, which backpressure does not delay, and become mail. The announcement of a
 * checkpoint travels in order with them, and tells a subtask which events precede its snapshot. The
 * subtasks' events and requests go back on feedback channels. Neither direction is in a snapshot. A
 * {@code SourceFunction} runs its chain on its own thread, under the checkpoint lock.
 */
@NullMarked
package io.cairn.flink.adapter.task;

import org.jspecify.annotations.NullMarked;
