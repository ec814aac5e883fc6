/**
 * The rules for the start of an attempt, the reports of its tasks, and its failure. Begin with
 * {@link io.cairn.coordinator.state.rules.attempts.AttemptRules} and {@link
 * io.cairn.coordinator.state.rules.attempts.TaskRules}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.attempts;

import org.jspecify.annotations.NullMarked;
