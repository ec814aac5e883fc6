/**
 * The rules for drains, rescales, upgrades, rollbacks and stops. They may end an attempt, but never
 * count it as failed. Begin with {@link io.cairn.coordinator.state.model.JobChange} and {@link
 * io.cairn.coordinator.state.rules.changes.ChangeRules}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.changes;

import org.jspecify.annotations.NullMarked;
