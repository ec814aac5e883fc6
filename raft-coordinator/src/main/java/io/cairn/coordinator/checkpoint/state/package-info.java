/**
 * The replicated state as immutable values: jobs, their attempts and checkpoints, and agents. Begin
 * with {@link io.cairn.coordinator.checkpoint.state.ClusterState}.
 */
@NullMarked
package io.cairn.coordinator.checkpoint.state;

import org.jspecify.annotations.NullMarked;
