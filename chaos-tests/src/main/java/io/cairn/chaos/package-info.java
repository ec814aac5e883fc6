/**
 * The chaos harness behind {@code bin/chaos}, which injects faults into real clusters. The harness
 * sees Cairn as an operator does: through its processes, its API and its files. It does not depend
 * on JUnit.
 *
 * <p>This package holds the classes that the harness's other packages share. Begin reading at
 * {@link io.cairn.chaos.harness.ChaosRun}.
 */
@NullMarked
package io.cairn.chaos;

import org.jspecify.annotations.NullMarked;
