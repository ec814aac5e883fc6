package io.cairn.coordinator.protocol.snapshot;

/**
 * A task's acknowledgement that its snapshot is durable in the blob store. {@code task} is the
 * task's number.
 */
public record Ack(int task, SnapshotHandle handle, SnapshotStats stats) {}
