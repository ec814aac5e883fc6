/**
 * The settings of a job, and the history of their changes, as immutable values. Begin with {@link
 * io.cairn.coordinator.state.setting.Setting}.
 */
@NullMarked
package io.cairn.coordinator.state.setting;

import org.jspecify.annotations.NullMarked;
