/**
 * The commands of the HTTP API. Most of them check the request's body, turn it into an event and
 * propose that event to the log.
 *
 * <p>This package does not decide whether a command is allowed in the current state. The state
 * machine decides that when it applies the event. This package must not depend on {@code
 * admin.views}.
 *
 * <p>Begin with {@link io.cairn.coordinator.admin.commands.Command} and {@link
 * io.cairn.coordinator.admin.commands.JobCommands}.
 */
@NullMarked
package io.cairn.coordinator.admin.commands;

import org.jspecify.annotations.NullMarked;
