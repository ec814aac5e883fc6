/**
 * Measures jobs of Flink SQL on real processes of Cairn and of Flink. Begin reading at {@link
 * io.cairn.benchmarks.sqlcluster.SqlComparison} for {@code bin/bench nexmark --sql}, at {@link
 * io.cairn.benchmarks.sqlcluster.PausesCommand} for {@code bin/bench flink-pauses}, and at {@link
 * io.cairn.benchmarks.sqlcluster.UnalignedCommand} for {@code bin/bench flink-unaligned}.
 */
@NullMarked
package io.cairn.benchmarks.sqlcluster;

import org.jspecify.annotations.NullMarked;
