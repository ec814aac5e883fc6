/**
 * Finds what an event has changed, and words it for the timeline. No rule depends on this package,
 * and the state hash does not cover its entries. Begin with {@link
 * io.cairn.coordinator.state.timeline.Transitions} and {@link
 * io.cairn.coordinator.state.timeline.TimelineRules}.
 */
@NullMarked
package io.cairn.coordinator.state.timeline;

import org.jspecify.annotations.NullMarked;
