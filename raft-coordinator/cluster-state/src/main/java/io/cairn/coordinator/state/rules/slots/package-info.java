/**
 * Computes how the agents' slots are shared among the jobs and their pending changes. Nothing here
 * changes the state. Begin with {@link io.cairn.coordinator.state.rules.slots.SlotShares}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.slots;

import org.jspecify.annotations.NullMarked;
