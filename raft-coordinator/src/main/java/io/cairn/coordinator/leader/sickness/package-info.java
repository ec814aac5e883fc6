/**
 * Gathers the evidence about the agents, and acts on the judgement that the package {@code
 * coordinator.sickness} makes of it. Begin with {@link
 * io.cairn.coordinator.leader.sickness.Examiner} and {@link
 * io.cairn.coordinator.leader.sickness.HealthDuties}.
 */
@NullMarked
package io.cairn.coordinator.leader.sickness;

import org.jspecify.annotations.NullMarked;
