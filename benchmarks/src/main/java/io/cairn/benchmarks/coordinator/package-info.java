/**
 * The benchmark suite {@code coordinator}. It runs three coordinator processes on the loopback
 * address, and loads them with simulated agents that use the real session protocol. The throughput
 * of the Raft library alone serves as the upper limit.
 *
 * <p>The package uses the admin API and the task agent's session client. Begin reading at {@link
 * io.cairn.benchmarks.coordinator.CoordinatorBench}.
 */
@NullMarked
package io.cairn.benchmarks.coordinator;

import org.jspecify.annotations.NullMarked;
