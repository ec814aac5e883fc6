/**
 * The rules for a log that was restored from an old copy. They may change any job, so no other
 * subject uses them. Begin with {@link io.cairn.coordinator.state.rules.oldlog.OldLogRules}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.oldlog;

import org.jspecify.annotations.NullMarked;
