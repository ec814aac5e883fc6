/**
 * Flink's processes in the benchmarks of Flink SQL, a function that their jobs call, and the
 * program of {@code bin/bench commit}. Begin reading at {@link io.cairn.benchmarks.sql.SqlNode}.
 */
@NullMarked
package io.cairn.benchmarks.sql;

import org.jspecify.annotations.NullMarked;
