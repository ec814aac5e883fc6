/**
 * Carries out a chaos run: parses its options, runs its rounds and collects its result. The package
 * uses faults and workloads only through their interfaces. Begin reading at {@link
 * io.cairn.chaos.harness.ChaosRun}.
 */
@NullMarked
package io.cairn.chaos.harness;

import org.jspecify.annotations.NullMarked;
