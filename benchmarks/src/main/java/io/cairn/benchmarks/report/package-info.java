/**
 * The code that all benchmark suites share. It reports metrics, targets, settings and the machine,
 * as a table and as JSON. It also starts the processes that a suite compares.
 *
 * <p>The package does not know what a suite measures. Begin reading at {@link
 * io.cairn.benchmarks.report.BenchReport}.
 */
@NullMarked
package io.cairn.benchmarks.report;

import org.jspecify.annotations.NullMarked;
