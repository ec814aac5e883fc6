/**
 * Compares this release with an older one, in alternating pairs of runs.
 *
 * <p>The workloads belong to the suites that they come from. Begin reading at {@link
 * io.cairn.benchmarks.release.ReleaseCommand}.
 */
@NullMarked
package io.cairn.benchmarks.release;

import org.jspecify.annotations.NullMarked;
