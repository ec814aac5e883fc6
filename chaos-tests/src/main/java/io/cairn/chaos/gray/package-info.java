/**
 * The suite {@code gray} of {@code bin/chaos}. It makes a member sick without ending it, and heals
 * it only after the jobs have committed new output.
 *
 * <p>The suite knows Cairn only through its processes, its HTTP API and its files. Its checkers
 * ({@code Commits} and {@code GrayChecks}) take plain values, so that tests can plant faults
 * without a cluster. Begin reading at {@link io.cairn.chaos.gray.GrayRounds}.
 */
@NullMarked
package io.cairn.chaos.gray;

import org.jspecify.annotations.NullMarked;
