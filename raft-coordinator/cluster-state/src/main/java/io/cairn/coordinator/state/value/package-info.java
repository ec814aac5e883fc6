/**
 * The ids, the limits of texts and the annotations that the rest of the state machine is built
 * from. Begin with {@link io.cairn.coordinator.state.value.Field}.
 */
@NullMarked
package io.cairn.coordinator.state.value;

import org.jspecify.annotations.NullMarked;
