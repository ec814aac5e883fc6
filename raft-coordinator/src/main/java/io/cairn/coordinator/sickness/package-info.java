/**
 * Judges whether a member that sends heartbeats can do its work. Agents and coordinators are judged
 * by the same function, which compares each member with its peers.
 *
 * <p>This package has no clock, no thread and no I/O, so the simulator runs it unchanged. It must
 * not know how evidence is gathered, or how tasks are placed. Begin reading at {@link
 * io.cairn.coordinator.sickness.Judgement}.
 *
 * <p>Each process probes itself and its links, with {@code Prober} and {@code LinkProbes}. On the
 * leader, {@code Examiner} gathers that evidence, with {@code UploadStalls} and {@code
 * FailurePlaces}. Placement reads the resulting {@code Diagnosis}, and {@code HealthDuties}
 * proposes exclusions and evictions, which the state machine bounds. {@code SicknessWatch} and
 * {@code Abdication} make a sick leader hand over or halt. An agent's {@code ResourceWatch} reports
 * what its jobs have used up, {@code Suspects} finds the guilty job, and {@code ExitBudget} lets
 * one agent of a pool exit at a time.
 */
@NullMarked
package io.cairn.coordinator.sickness;

import org.jspecify.annotations.NullMarked;
