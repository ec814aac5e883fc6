/**
 * What the leader sees in one turn of its loop, and the actions that it can plan. Nothing here
 * acts. Begin with {@link io.cairn.coordinator.leader.plan.LeaderView} and {@link
 * io.cairn.coordinator.leader.plan.Plan}.
 */
@NullMarked
package io.cairn.coordinator.leader.plan;

import org.jspecify.annotations.NullMarked;
