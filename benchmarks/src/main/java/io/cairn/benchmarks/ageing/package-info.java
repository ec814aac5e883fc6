/**
 * The suite {@code ageing}, which finds whatever grows with the age of a cluster or a job. It
 * counts events instead of time: a cluster of real processes gets the checkpoints, submissions,
 * restarts and failovers of years in one run.
 *
 * <p>Begin reading at {@link io.cairn.benchmarks.ageing.AgeingRun}, which drives the rounds. {@link
 * io.cairn.benchmarks.ageing.Quantity} lists what is sampled and its bounds, and {@link
 * io.cairn.benchmarks.ageing.Trend} judges the samples.
 */
@NullMarked
package io.cairn.benchmarks.ageing;

import org.jspecify.annotations.NullMarked;
