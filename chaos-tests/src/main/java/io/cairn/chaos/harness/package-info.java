/**
 * One run: its options, its rounds and its result. It knows faults and workloads by their
 * interfaces. Begin reading at {@link io.cairn.chaos.harness.ChaosRun}.
 */
@NullMarked
package io.cairn.chaos.harness;

import org.jspecify.annotations.NullMarked;
