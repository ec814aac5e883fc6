/**
 * Implements Nexmark queries with Apache Flink's DataStream API, for comparison with Cairn. From
 * Cairn, the package uses only the events in {@code io.cairn.examples.nexmark}. Begin reading at
 * {@link io.cairn.benchmarks.flink.FlinkNexmark}.
 */
@NullMarked
package io.cairn.benchmarks.flink;

import org.jspecify.annotations.NullMarked;
