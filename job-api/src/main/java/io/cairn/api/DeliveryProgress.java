package io.cairn.api;

import java.time.Duration;

/**
 * Reports how far a sink is with delivering its output to the external store. Output is
 * <em>waiting</em> from the moment when its checkpoint is complete until the store has it.
 *
 * @param store the name of the server for display, without any password, or empty if it is not
 *     known
 * @param waitingBytes the size of the waiting output, or -1 if it is not known
 * @param waitingFor how long the oldest output has been waiting. It is zero if nothing is waiting,
 *     or if the agent should judge by the duration of its calls to the sink.
 * @param deliveredRecords how many records the store has accepted from this attempt of the task, or
 *     -1 if that is not known
 * @param badRecords how many records this attempt has skipped or written as dead letters
 */
public record DeliveryProgress(
    String store, long waitingBytes, Duration waitingFor, long deliveredRecords, long badRecords) {}
