/**
 * Checks the committed output of the job {@code flight-delays} against a direct computation.
 *
 * <p>This package shares only the reading of the input with the job, in {@link
 * io.cairn.examples.flights.FlightFile}. It must use no other class of the job or of Cairn, so that
 * a mistake there cannot be repeated here. {@link
 * io.cairn.examples.flights.verdict.ExpectedResults} computes the expected output, and {@link
 * io.cairn.examples.flights.verdict.CommittedOutput} reads the committed lines. Begin reading at
 * {@link io.cairn.examples.flights.verdict.OutputVerdict#of}, which compares them.
 */
@NullMarked
package io.cairn.examples.flights.verdict;

import org.jspecify.annotations.NullMarked;
