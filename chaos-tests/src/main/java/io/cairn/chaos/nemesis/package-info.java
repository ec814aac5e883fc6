/**
 * The nemeses, each of which injects one kind of fault. They access the cluster only through {@link
 * io.cairn.chaos.nemesis.Cluster}, and leave the run's invariants to the checkers. Begin reading at
 * {@link io.cairn.chaos.nemesis.Nemesis}.
 */
@NullMarked
package io.cairn.chaos.nemesis;

import org.jspecify.annotations.NullMarked;
