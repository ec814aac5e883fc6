/**
 * Decides where tasks go, and which agents copy state in advance, as standbys or for a move. It
 * proposes no events. Begin with {@link io.cairn.coordinator.leader.placement.TaskPlacement} and
 * {@link io.cairn.coordinator.leader.placement.Preparer}.
 */
@NullMarked
package io.cairn.coordinator.leader.placement;

import org.jspecify.annotations.NullMarked;
