/**
 * The events of the Raft log, and the batches in which they are stored. Begin with {@link
 * io.cairn.coordinator.checkpoint.event.Event}.
 */
@NullMarked
package io.cairn.coordinator.checkpoint.event;

import org.jspecify.annotations.NullMarked;
