/**
 * The cluster that is struck, as processes or containers. It does not know which faults come. Begin
 * reading at {@link io.cairn.chaos.scene.LocalScene}.
 */
@NullMarked
package io.cairn.chaos.scene;

import org.jspecify.annotations.NullMarked;
