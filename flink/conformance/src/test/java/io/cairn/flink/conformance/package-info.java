/**
 * Runs Flink's own integration tests, from their published jars, with Cairn in place of Flink's
 * MiniCluster. Each test that is not in the list {@code exceptions.txt} must pass.
 *
 * <p>Begin reading at {@code ConformanceTest}. It starts processes of {@code Worker}, in which
 * {@code Redirection} sends the calls of the MiniCluster to {@code CairnMiniCluster}.
 */
@NullMarked
package io.cairn.flink.conformance;

import org.jspecify.annotations.NullMarked;
