/**
 * Implements Nexmark queries and the job of the benchmark {@code takeover} with Apache Flink's
 * DataStream API, for comparison with Cairn. From Cairn, the package uses only the events in {@code
 * io.cairn.examples.nexmark} and the workload in {@code io.cairn.benchmarks.takeover}. Begin
 * reading at {@link io.cairn.benchmarks.flink.FlinkNexmark} or {@link
 * io.cairn.benchmarks.flink.FlinkNode}.
 */
@NullMarked
package io.cairn.benchmarks.flink;

import org.jspecify.annotations.NullMarked;
