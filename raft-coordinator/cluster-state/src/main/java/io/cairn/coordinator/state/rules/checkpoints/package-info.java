/**
 * Turns the events of a checkpoint into commands of the {@linkplain io.cairn.coordinator.protocol
 * protocol}, words its refusals, and applies the consequences for the job. Nothing here changes a
 * checkpoint itself. Begin with {@link
 * io.cairn.coordinator.state.rules.checkpoints.CheckpointRules}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.checkpoints;

import org.jspecify.annotations.NullMarked;
