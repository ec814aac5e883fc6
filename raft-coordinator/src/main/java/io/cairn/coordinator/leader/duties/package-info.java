/**
 * Plans the events that attempts, checkpoints, changes and leases call for. Each duty is a function
 * of what the leader sees, and has no side effects. Begin with {@link
 * io.cairn.coordinator.leader.duties.CheckpointDuties}.
 */
@NullMarked
package io.cairn.coordinator.leader.duties;

import org.jspecify.annotations.NullMarked;
