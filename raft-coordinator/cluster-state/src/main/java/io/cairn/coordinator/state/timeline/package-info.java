/**
 * Finds what an event has changed, and records it: its words for the timeline, its cause, and the
 * outcomes of the commands that it decides. No rule depends on this package, and the state hash
 * does not cover what it records. Begin with {@link
 * io.cairn.coordinator.state.timeline.Transitions} and {@link
 * io.cairn.coordinator.state.timeline.TimelineRules}.
 */
@NullMarked
package io.cairn.coordinator.state.timeline;

import org.jspecify.annotations.NullMarked;
