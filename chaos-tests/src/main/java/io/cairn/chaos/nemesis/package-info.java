/**
 * The faults, a small class each. They know a cluster only as a {@link
 * io.cairn.chaos.nemesis.Scene}, and judge nothing. Begin reading at {@link
 * io.cairn.chaos.nemesis.Nemesis}.
 */
@NullMarked
package io.cairn.chaos.nemesis;

import org.jspecify.annotations.NullMarked;
