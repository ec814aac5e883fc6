/**
 * The snapshots of tasks in a checkpoint: their locations, phases and metrics. A checkpoint stores
 * them in compact rows, because it may have many thousands of tasks. Begin with {@link
 * io.cairn.coordinator.protocol.snapshot.TaskRows}.
 */
@NullMarked
package io.cairn.coordinator.protocol.snapshot;

import org.jspecify.annotations.NullMarked;
