/**
 * Starts and controls the cluster under test, as local processes or as containers. The package does
 * not decide which faults are injected. Begin reading at {@link
 * io.cairn.chaos.cluster.ChaosCluster}.
 */
@NullMarked
package io.cairn.chaos.cluster;

import org.jspecify.annotations.NullMarked;
