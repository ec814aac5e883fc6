/**
 * Runs one replica on a jraft node. It turns proposals into entries of the log, applies the
 * committed entries, and takes snapshots.
 *
 * <p>Only the code that starts a coordinator needs this package; all other code uses the interfaces
 * in {@code replication}. Begin reading at {@link
 * io.cairn.coordinator.replication.node.JraftReplicatedState}.
 */
@NullMarked
package io.cairn.coordinator.replication.node;

import org.jspecify.annotations.NullMarked;
