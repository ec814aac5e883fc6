/**
 * The suite {@code commands}, which times the everyday commands as whole processes.
 *
 * <p>Begin reading at {@link io.cairn.benchmarks.commands.CommandTimes}.
 */
@NullMarked
package io.cairn.benchmarks.commands;

import org.jspecify.annotations.NullMarked;
