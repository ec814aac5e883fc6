/**
 * The ids, hashes and annotations that the rest of the state machine is built from. Begin with
 * {@link io.cairn.coordinator.protocol.value.Hashed} and {@link
 * io.cairn.coordinator.checkpoint.value.Field}.
 */
@NullMarked
package io.cairn.coordinator.checkpoint.value;

import org.jspecify.annotations.NullMarked;
