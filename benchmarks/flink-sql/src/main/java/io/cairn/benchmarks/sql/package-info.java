/**
 * Flink's processes in the benchmarks of Flink SQL, and a function that their jobs call. Begin
 * reading at {@link io.cairn.benchmarks.sql.SqlNode}.
 */
@NullMarked
package io.cairn.benchmarks.sql;

import org.jspecify.annotations.NullMarked;
