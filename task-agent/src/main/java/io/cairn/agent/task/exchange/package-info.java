/**
 * Writes and reads what passes between tasks: records, barriers and watermarks. It also aligns the
 * barriers of several inputs.
 *
 * <p>Chains and bare operators share this package, so it depends on neither. Begin reading at
 * {@link io.cairn.agent.task.exchange.Elements}, which defines the format.
 */
@NullMarked
package io.cairn.agent.task.exchange;

import org.jspecify.annotations.NullMarked;
