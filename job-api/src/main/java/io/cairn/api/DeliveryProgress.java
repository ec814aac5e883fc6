package io.cairn.api;

import java.time.Duration;

/**
 * How far a sink is with bringing its output to its store. Output <em>waits</em> from the moment
 * when its checkpoint is complete until the store has it. Immutable.
 *
 * @param store names the server for people, without any password; empty if that is not known
 * @param waitingBytes the size of the output that waits
 * @param waitingFor for how long the oldest of that output has waited; zero if none waits
 * @param deliveredRecords how many records the store has taken from this attempt of the task
 * @param badRecords how many records this attempt has skipped or written as dead letters
 */
public record DeliveryProgress(
    String store, long waitingBytes, Duration waitingFor, long deliveredRecords, long badRecords) {}
