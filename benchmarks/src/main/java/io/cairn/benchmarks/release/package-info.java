/**
 * Compares this build with an older release, and the short form of the job API with the long form,
 * in alternating pairs of runs.
 *
 * <p>The workloads are defined in the packages of the Nexmark and Kafka benchmarks. Begin reading
 * at {@link io.cairn.benchmarks.release.ReleaseCommand}.
 */
@NullMarked
package io.cairn.benchmarks.release;

import org.jspecify.annotations.NullMarked;
