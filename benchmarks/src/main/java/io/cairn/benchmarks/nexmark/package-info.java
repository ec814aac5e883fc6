/**
 * Measures Nexmark queries on Cairn and on Apache Flink in turn, each in a process of its own.
 * Flink's side is in the module {@code benchmarks/flink}. Begin reading at {@link
 * io.cairn.benchmarks.nexmark.NexmarkCommand}.
 */
@NullMarked
package io.cairn.benchmarks.nexmark;

import org.jspecify.annotations.NullMarked;
