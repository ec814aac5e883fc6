/**
 * Decides where tasks go, and which agents copy state in advance, as standbys or for a move. It
 * proposes no events. Begin with {@link io.cairn.coordinator.leader.placement.TaskPlacement} and
 * {@link io.cairn.coordinator.leader.placement.Preparer}.
 *
 * <p>These classes prepare for the loss of an agent, and recover from it:
 *
 * <ol>
 *   <li>{@code Preparer}, {@code StandbyPlacement} and {@code Move} choose the standbys and plan
 *       the moves. The log records neither.
 *   <li>{@code CopyBoard} says which snapshots to copy, and {@code FollowPush} tells the agents.
 *       There, {@code Copier} and {@code SnapshotMirror} copy them.
 *   <li>After a loss, {@code SlotShares} and {@code ShortageDuties} divide the slots anew, and
 *       shrink jobs if they must.
 *   <li>{@code RestartPause}, {@code StateLocations}, {@code Homes} and {@code TaskPlacement} put
 *       the next attempt where the state is. There, {@code TaskRestorer} links the local files.
 * </ol>
 */
@NullMarked
package io.cairn.coordinator.leader.placement;

import org.jspecify.annotations.NullMarked;
