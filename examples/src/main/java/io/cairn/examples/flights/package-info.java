/**
 * The job {@code flight-delays}, which writes delay statistics for each airport and each route,
 * exactly once.
 *
 * <p>Like any other job, it uses only Cairn's public API. Begin reading at {@link
 * io.cairn.examples.flights.FlightDelays}. {@link io.cairn.examples.flights.ResultLine} describes
 * the lines that it writes. The package {@code verdict} checks these lines without using the job's
 * code.
 */
@NullMarked
package io.cairn.examples.flights;

import org.jspecify.annotations.NullMarked;
