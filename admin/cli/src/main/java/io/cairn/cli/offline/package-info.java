/**
 * The commands {@code cairn checkpoint verify} and {@code cairn checkpoint inspect}, which read
 * checkpoints directly from a blob store. They work without a cluster if they are given the
 * checkpoint's location.
 *
 * <p>This package never writes to the store. Begin reading at {@link
 * io.cairn.cli.offline.StoredCheckpoint}.
 */
@NullMarked
package io.cairn.cli.offline;

import org.jspecify.annotations.NullMarked;
