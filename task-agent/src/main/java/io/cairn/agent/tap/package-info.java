/**
 * Samples the records of running tasks for a user who taps an operator.
 *
 * <p>The leader lists the wanted taps in each reply to a heartbeat, and the samples travel in the
 * next heartbeat. Records are the users' data, so this package logs nothing.
 *
 * <p>Begin with {@link io.cairn.agent.tap.Taps}. {@link io.cairn.agent.tap.Sampler} explains why
 * user code that hangs cannot stall a task.
 */
@NullMarked
package io.cairn.agent.tap;

import org.jspecify.annotations.NullMarked;
