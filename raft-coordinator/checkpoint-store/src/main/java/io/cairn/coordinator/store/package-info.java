/**
 * The layout of checkpoints in the blob store. "The blob store" in {@code
 * docs/internals/formats.md} lists its files.
 *
 * <p>{@link io.cairn.coordinator.store.StoreReader} is the only reader. Restores, adoption, the
 * search for orphans and the commands all ask it which checkpoints exist. The leader writes with
 * {@link io.cairn.coordinator.store.MetadataFiles}, and the agents store the acks of frequent
 * checkpoints. This package has no threads, and does not decide when anything is written or
 * deleted.
 */
@NullMarked
package io.cairn.coordinator.store;

import org.jspecify.annotations.NullMarked;
