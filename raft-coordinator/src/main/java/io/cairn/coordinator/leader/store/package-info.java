/**
 * The leader's knowledge of the files in the blob store: their owner, and which of them are missing
 * or no longer needed. Their layout is in {@code io.cairn.coordinator.store}.
 *
 * <p>This package does not decide when its work runs, and must not depend on {@code leader}. Begin
 * reading at {@link io.cairn.coordinator.leader.store.StoreWork}, and then {@link
 * io.cairn.coordinator.leader.store.OrphanSweep}.
 */
@NullMarked
package io.cairn.coordinator.leader.store;

import org.jspecify.annotations.NullMarked;
