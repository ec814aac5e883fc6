package io.cairn.storage.snapshot;

/**
 * The result of a restore: the restored snapshot and where its data came from.
 *
 * @param local the restored files
 * @param reusedBytes the number of bytes taken from the local copy
 * @param fetchedBytes the number of bytes downloaded from the blob store
 * @param isStored false if the blob store is known to have lost the snapshot. Such a snapshot
 *     cannot be the base of an incremental one.
 */
public record RestoreResult(
    LocalSnapshot local, long reusedBytes, long fetchedBytes, boolean isStored) {}
