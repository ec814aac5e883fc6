/**
 * Runs the task of a bare operator, which reads and writes the bytes of its channels itself. The
 * tasks of Flink jobs are such operators.
 *
 * <p>Like {@code agent.task}, on which it builds, this package has no threads, clocks or sockets.
 * Begin reading at {@link io.cairn.agent.task.bare.BareMachine}.
 */
@NullMarked
package io.cairn.agent.task.bare;

import org.jspecify.annotations.NullMarked;
