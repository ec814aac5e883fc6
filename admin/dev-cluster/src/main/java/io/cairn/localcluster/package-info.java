/**
 * Runs a whole cluster on this machine. HDFS, the coordinators and the agents are child processes
 * that share one temporary directory.
 *
 * <p>This package knows how to configure, start and kill the processes. It must not know what the
 * cluster is used for; that is up to the tests, the benchmarks, and the commands {@code dev},
 * {@code demo} and {@code chaos}. Begin reading at {@link io.cairn.localcluster.LocalCluster}.
 * {@link io.cairn.localcluster.JobHandle} drives a job on such a cluster, or on any other.
 */
@NullMarked
package io.cairn.localcluster;

import org.jspecify.annotations.NullMarked;
