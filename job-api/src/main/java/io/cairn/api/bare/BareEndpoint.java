package io.cairn.api.bare;

import io.cairn.api.Internal;

/**
 * A source or a sink inside a {@link BareOperator}, for monitoring.
 *
 * @param records how many records it has read or written since its task started
 */
@Internal
public record BareEndpoint(String name, boolean isSink, long records) {}
