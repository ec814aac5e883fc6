/**
 * The code that all benchmark suites share. It writes a suite's report as a table and as JSON. A
 * report contains the metrics, their targets, the settings and a description of the machine. The
 * package also starts the processes that a suite compares, and those that overload the machine.
 *
 * <p>The package does not know what a suite measures. Begin reading at {@link
 * io.cairn.benchmarks.report.BenchReport}.
 */
@NullMarked
package io.cairn.benchmarks.report;

import org.jspecify.annotations.NullMarked;
