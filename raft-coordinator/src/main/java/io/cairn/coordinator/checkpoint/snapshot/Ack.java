package io.cairn.coordinator.checkpoint.snapshot;

/** One task's word that its snapshot is durable in the blob store; {@code task}: its number. */
public record Ack(int task, SnapshotHandle handle, SnapshotStats stats) {}
