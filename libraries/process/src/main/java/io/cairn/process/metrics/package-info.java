/**
 * Holds a process's metrics as Micrometer meters and renders them in the Prometheus text format.
 *
 * <p>This package knows the registry and the JVM's standard metrics. It must not know what else is
 * measured, because each module registers its own meters.
 *
 * <p>Begin reading at {@link io.cairn.process.metrics.Metrics}.
 */
@NullMarked
package io.cairn.process.metrics;

import org.jspecify.annotations.NullMarked;
