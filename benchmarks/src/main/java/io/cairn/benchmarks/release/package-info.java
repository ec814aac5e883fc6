/**
 * Two benchmark suites that compare variants in alternating pairs of runs. The suite {@code
 * release} compares this build with an older release. The suite {@code forms} compares the concise
 * form of the job API with the long form, in which each step is an explicit operator.
 *
 * <p>The suite {@code release} runs {@code NexmarkWorker} and {@code KafkaWorker} with the jars of
 * release 0.3.0. The code that their requests reach may therefore use only the API of that release.
 *
 * <p>The workloads are defined in the packages of the Nexmark and Kafka benchmarks. Begin reading
 * at {@link io.cairn.benchmarks.release.ReleaseCommand}.
 */
@NullMarked
package io.cairn.benchmarks.release;

import org.jspecify.annotations.NullMarked;
