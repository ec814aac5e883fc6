/**
 * The effect of each event, as functions from one state to the next that have no side effects. Each
 * subject has its own class. Begin with {@link io.cairn.coordinator.checkpoint.rules.Dispatch}.
 */
@NullMarked
package io.cairn.coordinator.checkpoint.rules;

import org.jspecify.annotations.NullMarked;
