/**
 * The benchmark suite {@code runtime}, which runs jobs on clusters of real processes. It measures
 * throughput with and without checkpoints, the duration of checkpoints, the cost of large state,
 * and recovery after kills.
 *
 * <p>Begin reading at {@link io.cairn.benchmarks.runtime.RuntimeCommand}.
 */
@NullMarked
package io.cairn.benchmarks.runtime;

import org.jspecify.annotations.NullMarked;
