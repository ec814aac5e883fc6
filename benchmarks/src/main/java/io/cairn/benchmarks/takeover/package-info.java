/**
 * The parts of the benchmark {@code takeover} that do not control a cluster: the workload, the
 * store with limited bandwidth, and the reader of the committed output.
 *
 * <p>The job for Apache Flink uses {@link io.cairn.benchmarks.takeover.Workload}, {@link
 * io.cairn.benchmarks.takeover.OutputLine} and {@link io.cairn.benchmarks.takeover.StoreBandwidth}
 * too. These classes therefore depend only on the JDK. Begin reading at {@link
 * io.cairn.benchmarks.takeover.Workload}.
 */
@NullMarked
package io.cairn.benchmarks.takeover;

import org.jspecify.annotations.NullMarked;
