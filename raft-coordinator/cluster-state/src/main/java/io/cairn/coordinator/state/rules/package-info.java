/**
 * The effect of each event, as functions from one state to the next that have no side effects. This
 * package holds what all subjects share. Begin with {@link
 * io.cairn.coordinator.state.rules.ProtocolSteps}.
 *
 * <p>Each subject is a package, and uses only those listed above it:
 *
 * <pre>
 * members      the coordinators, the format level and the backups
 * slots        who gets the slots of the agents
 * restores     what a job can start from, and how long that is kept
 * jobs         the submission, the settings and the end of a job
 * changes      drains, rescales, upgrades, rollbacks and stops
 * attempts     the start and the failure of an attempt
 * checkpoints  the events of a checkpoint, and their consequences for its job
 * agents       the registration, the loss and the exclusion of agents
 * oldlog       a log that was restored from an old copy
 * </pre>
 */
@NullMarked
package io.cairn.coordinator.state.rules;

import org.jspecify.annotations.NullMarked;
