package io.cairn.api;

import java.time.Duration;

/**
 * A sink's progress in delivering its output to the external store. Output counts as
 * <em>waiting</em> from the completion of its checkpoint until the store has accepted it.
 *
 * @param store the name of the store's server, as it is shown to users. It contains no password,
 *     and is empty if it is not known.
 * @param waitingBytes the size of the waiting output, or -1 if it is not known
 * @param waitingFor how long the oldest output has been waiting, or zero if nothing is waiting. A
 *     sink that does not know this time also reports zero. The runtime then estimates the delay
 *     from the duration of its calls to the sink.
 * @param deliveredRecords how many records the store has accepted since the task last started, or
 *     -1 if that is not known
 * @param badRecords how many records the task has skipped or written as dead letters since it last
 *     started
 */
public record DeliveryProgress(
    String store, long waitingBytes, Duration waitingFor, long deliveredRecords, long badRecords) {}
