package io.cairn.api;

import java.time.Duration;

/**
 * A sink's progress in delivering its output to the external store. Output counts as
 * <em>waiting</em> from the completion of its checkpoint until the store has accepted it.
 *
 * @param store the name of the server for display, without any password, or empty if it is not
 *     known
 * @param waitingBytes the size of the waiting output, or -1 if it is not known
 * @param waitingFor how long the oldest output has been waiting. It is zero if nothing is waiting,
 *     or if the agent should estimate the delay from how long its calls to the sink take.
 * @param deliveredRecords how many records the store has accepted from this attempt of the task, or
 *     -1 if that is not known
 * @param badRecords how many records this attempt has skipped or written as dead letters
 */
public record DeliveryProgress(
    String store, long waitingBytes, Duration waitingFor, long deliveredRecords, long badRecords) {}
