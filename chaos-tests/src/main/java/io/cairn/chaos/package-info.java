/**
 * The harness that strikes real clusters: {@code bin/chaos}. It knows Cairn as an operator does, by
 * its processes, its API and its files, and nothing of JUnit. Here is what all its packages share;
 * begin reading at {@link io.cairn.chaos.harness.ChaosRun}.
 */
@NullMarked
package io.cairn.chaos;

import org.jspecify.annotations.NullMarked;
