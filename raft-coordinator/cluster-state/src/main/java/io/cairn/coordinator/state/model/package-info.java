/**
 * The replicated state as immutable values: jobs, their attempts and checkpoints, and agents. Begin
 * with {@link io.cairn.coordinator.state.model.ClusterState}.
 */
@NullMarked
package io.cairn.coordinator.state.model;

import org.jspecify.annotations.NullMarked;
