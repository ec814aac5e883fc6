/**
 * Handles a task's snapshots after the barrier. A snapshot is recorded in a receipt on the local
 * disk, uploaded, acknowledged, kept for a local restart, and finally deleted. This package also
 * restores tasks from snapshots.
 *
 * <p>This package knows the local directories, the receipts, the files that small snapshots share,
 * and snapshot handles, which say where a snapshot is in the blob store. It does not know how a
 * task takes a snapshot, or which coordinator leads. Its reports go to a {@link
 * io.cairn.agent.snapshot.SnapshotReports}. Begin with {@link
 * io.cairn.agent.snapshot.SnapshotPipeline}.
 */
@NullMarked
package io.cairn.agent.snapshot;

import org.jspecify.annotations.NullMarked;
