/**
 * The rules for the coordinators, the format level and the backups of the log. They know nothing of
 * jobs beyond their history. Begin with {@link
 * io.cairn.coordinator.state.rules.members.MemberRules}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.members;

import org.jspecify.annotations.NullMarked;
