/**
 * The events of the Raft log, and the batches in which they are stored. Begin with {@link
 * io.cairn.coordinator.state.event.Event}.
 */
@NullMarked
package io.cairn.coordinator.state.event;

import org.jspecify.annotations.NullMarked;
