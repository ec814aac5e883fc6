/**
 * Chooses and paces the compactions of a task's RocksDB database, so that no checkpoint has to
 * upload much more than the others.
 *
 * <p>Only {@code storage.state} may use this package, and it must not depend on that package. Begin
 * reading at {@link io.cairn.storage.state.compaction.Compactor}.
 */
@NullMarked
package io.cairn.storage.state.compaction;

import org.jspecify.annotations.NullMarked;
