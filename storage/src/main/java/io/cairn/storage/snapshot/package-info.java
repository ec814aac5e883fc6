/**
 * Stores and restores the snapshot of one task's state. A snapshot is first a list of files on the
 * local disk, and is then uploaded into segment files in the blob store.
 *
 * <p>This package knows files, blocks and checksums. It must not know RocksDB, tasks or the states
 * of a checkpoint. It verifies everything that it reads: each file format has a magic string and a
 * CRC32C. Begin reading at {@link io.cairn.storage.snapshot.SegmentUploader}.
 */
@NullMarked
package io.cairn.storage.snapshot;

import org.jspecify.annotations.NullMarked;
