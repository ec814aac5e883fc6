/**
 * The command {@code bin/bench}, which measures the whole system. Each benchmark suite has its own
 * subpackage.
 *
 * <p>Begin reading at {@link io.cairn.benchmarks.BenchMain}.
 */
@NullMarked
package io.cairn.benchmarks;

import org.jspecify.annotations.NullMarked;
