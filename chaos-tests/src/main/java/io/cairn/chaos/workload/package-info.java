/**
 * Jobs and clients that run while the cluster is struck, each with the check of its own output.
 * They know no faults. Begin reading at {@link io.cairn.chaos.workload.Workload}.
 */
@NullMarked
package io.cairn.chaos.workload;

import org.jspecify.annotations.NullMarked;
