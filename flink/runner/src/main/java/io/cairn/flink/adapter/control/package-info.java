/**
 * Runs what Flink runs in its JobManager for the operators of a job, such as the enumerators of its
 * sources.
 *
 * <p>This code runs in the <em>control task</em>, an ordinary task on an agent (a worker process of
 * Cairn). The processes that coordinate the Cairn cluster never load this code, so the death of one
 * of them restarts nothing. The control task is the only source in Cairn's graph of the job. It has
 * an edge to every vertex, and these edges carry messages in both directions.
 *
 * <p>This package knows nothing of how a subtask runs its operators. It also answers the program
 * that has submitted the job. Begin reading at {@code JobControl}. {@link
 * io.cairn.flink.adapter.control.ControlClient} is the subtask's end.
 */
@NullMarked
package io.cairn.flink.adapter.control;

import org.jspecify.annotations.NullMarked;
