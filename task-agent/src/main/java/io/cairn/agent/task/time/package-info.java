/**
 * The parts from which tasks compute their watermarks, and the timers of their keys.
 *
 * <p>Like {@code agent.task}, which uses it, this package reads no clock. It depends on no other
 * package of the agent. Begin reading at {@link io.cairn.agent.task.time.WatermarkCombiner}.
 */
@NullMarked
package io.cairn.agent.task.time;

import org.jspecify.annotations.NullMarked;
