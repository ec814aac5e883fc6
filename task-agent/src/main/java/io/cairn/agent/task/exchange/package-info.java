/**
 * Writes and reads what passes between tasks: records, barriers and watermarks. It also aligns the
 * barriers of several inputs.
 *
 * <p>Chains and bare operators share this package, so it depends on neither. Begin reading at
 * {@link io.cairn.agent.task.exchange.Elements}, which defines the format.
 *
 * <p>Under backpressure, the barrier of an unaligned checkpoint must still arrive. A sender
 * therefore also sends the records ahead of it for which flow control had given it no credit. It
 * then emits nothing new until its receiver has caught up. {@code InFlightRecords} bounds what a
 * snapshot stores of these records, and a restored task reads them first.
 */
@NullMarked
package io.cairn.agent.task.exchange;

import org.jspecify.annotations.NullMarked;
