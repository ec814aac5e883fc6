/**
 * The graph of a job: its operators, edges, operator chains and failover regions. Begin with {@link
 * io.cairn.coordinator.state.graph.JobGraph}.
 */
@NullMarked
package io.cairn.coordinator.state.graph;

import org.jspecify.annotations.NullMarked;
