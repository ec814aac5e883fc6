/**
 * Measures jobs of Flink SQL on real processes of Cairn and of Flink. Begin reading at {@link
 * io.cairn.benchmarks.sqlcluster.SqlComparison} for {@code bin/bench nexmark --sql}.
 */
@NullMarked
package io.cairn.benchmarks.sqlcluster;

import org.jspecify.annotations.NullMarked;
