/**
 * Builds the state of a new task from that of the old tasks. Begin with {@link
 * io.cairn.storage.state.rescale.StateRescale}.
 */
@NullMarked
package io.cairn.storage.state.rescale;

import org.jspecify.annotations.NullMarked;
