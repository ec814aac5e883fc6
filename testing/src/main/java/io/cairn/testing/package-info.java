/**
 * Test harnesses for the pieces of a job. They run in the test's thread, with the real state store,
 * and need no cluster.
 *
 * <ul>
 *   <li>{@link io.cairn.testing.StreamRun} tests a pipeline with steps, windows and joins.
 *   <li>{@link io.cairn.testing.OperatorRun} tests one operator with its state and timers.
 *   <li>{@link io.cairn.testing.SourceContract} and {@link io.cairn.testing.SinkContract} test a
 *       connector of your own.
 * </ul>
 *
 * <p>To run a whole job, use {@link io.cairn.local.LocalJob}. To test a whole job under failures,
 * use {@link io.cairn.trial.JobTrial}.
 */
@NullMarked
package io.cairn.testing;

import org.jspecify.annotations.NullMarked;
