/**
 * Stores and restores the snapshot of one task's state. A snapshot starts as a set of files on the
 * local disk. These files are split into pieces, called <i>blocks</i>, and uploaded into large
 * files in the blob store, called <i>segments</i>.
 *
 * <p>This package deals only with files, blocks and checksums. It must not depend on RocksDB, on
 * the code that runs tasks, or on the life cycle of a checkpoint. It verifies everything that it
 * reads: each file format has a magic string and a CRC32C. Begin reading at {@link
 * io.cairn.storage.snapshot.SegmentUploader}.
 */
@NullMarked
package io.cairn.storage.snapshot;

import org.jspecify.annotations.NullMarked;
