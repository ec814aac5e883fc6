package io.cairn.storage.snapshot;

/**
 * The result of a restore: the restored snapshot and where its data came from.
 *
 * @param local the restored files
 * @param reusedBytes the number of bytes taken from a copy of the snapshot on the local disk
 * @param fetchedBytes the number of bytes downloaded from the blob store
 * @param isStored false if the blob store is known to have lost the snapshot. A later incremental
 *     snapshot then cannot reuse the uploaded files of this one.
 */
public record RestoreResult(
    LocalSnapshot local, long reusedBytes, long fetchedBytes, boolean isStored) {}
