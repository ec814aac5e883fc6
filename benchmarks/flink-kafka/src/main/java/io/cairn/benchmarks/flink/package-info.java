/**
 * The Apache Flink jobs with which {@code bin/bench kafka} compares Cairn. The package does not
 * depend on Cairn.
 */
@NullMarked
package io.cairn.benchmarks.flink;

import org.jspecify.annotations.NullMarked;
