package io.cairn.api;

import java.time.Duration;

/**
 * How far a sink is with bringing its output to its store. Output <em>waits</em> from the moment
 * when its checkpoint is complete until the store has it. Immutable.
 *
 * @param store names the server for people, without any password; empty if that is not known
 * @param waitingBytes the size of the output that waits; -1 if that is not known
 * @param waitingFor for how long the oldest of that output has waited; zero if none waits, or if
 *     the agent is to judge by how long its calls of the sink take
 * @param deliveredRecords how many records the store has taken from this attempt of the task; -1 if
 *     that is not known
 * @param badRecords how many records this attempt has skipped or written as dead letters
 */
public record DeliveryProgress(
    String store, long waitingBytes, Duration waitingFor, long deliveredRecords, long badRecords) {}
