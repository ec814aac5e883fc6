/**
 * Runs random Flink programs on Flink's MiniCluster and on Cairn, with backpressure, failures,
 * stops and rescales. Both must commit the same output, and keep the same rules about the order of
 * calls. A rule that Flink breaks is a fault of this test.
 *
 * <p>Begin reading at {@code RandomProgram}. The operators report to files, so a program also runs
 * on a cluster of real processes.
 */
package io.cairn.flink.differential;
