/**
 * What the replicated state remembers of a job's failures and restarts, as immutable values. Begin
 * with {@link io.cairn.coordinator.state.failure.FailureHistory}.
 */
@NullMarked
package io.cairn.coordinator.state.failure;

import org.jspecify.annotations.NullMarked;
