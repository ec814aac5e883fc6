/**
 * Handles a task's snapshots after the barrier. A snapshot is journalled on the local disk,
 * uploaded, acknowledged, kept for a local restart, and finally deleted. This package also restores
 * tasks from snapshots.
 *
 * <p>It knows the local directories, the journal, the files that small snapshots share, and
 * snapshot handles. It does not know how a task takes a snapshot, or which coordinator leads. Its
 * reports go to a {@link io.cairn.agent.snapshot.SnapshotReports}. Begin with {@link
 * io.cairn.agent.snapshot.SnapshotPipeline}.
 */
@NullMarked
package io.cairn.agent.snapshot;

import org.jspecify.annotations.NullMarked;
