/**
 * The settings of a job, and the history of their changes, as immutable values. Begin with {@link
 * io.cairn.coordinator.checkpoint.setting.Setting}.
 */
@NullMarked
package io.cairn.coordinator.checkpoint.setting;

import org.jspecify.annotations.NullMarked;
