package io.cairn.api.bare;

import io.cairn.api.Internal;

/**
 * What a {@link BareOperator} says about the exception with which its task fails.
 *
 * @param original the exception as the job's caller should get it
 * @param shown the part of it that Cairn shows as the reason
 * @param restartable whether the job may restart. If not, it fails at once.
 * @param result what the job's client gets as the {@linkplain BareContext#leaveResult result}
 */
@Internal
@SuppressWarnings("ArrayRecordComponent") // failures are never compared
public record BareFailure(
    Throwable original, Throwable shown, boolean restartable, byte[] result) {}
