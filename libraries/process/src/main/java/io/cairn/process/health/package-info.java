/**
 * Gathers evidence of whether this process can do its work.
 *
 * <p>This package only observes. It must not know what a cluster does about a sick member. Begin
 * reading at {@link io.cairn.process.health.EssentialThreads}.
 */
@NullMarked
package io.cairn.process.health;

import org.jspecify.annotations.NullMarked;
