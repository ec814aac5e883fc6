/**
 * The leader's knowledge of the files in the blob store: their paths, their owner, and which of
 * them are missing or no longer needed.
 *
 * <p>This package does not decide when its work runs, and must not depend on {@code leader}. Begin
 * reading at {@link io.cairn.coordinator.leader.store.StorePaths}, and then {@link
 * io.cairn.coordinator.leader.store.OrphanSweep}.
 */
@NullMarked
package io.cairn.coordinator.leader.store;

import org.jspecify.annotations.NullMarked;
