/**
 * Holds the state of one task: keyed values, lists, maps and timers in RocksDB, and operator state
 * in memory. A <em>row</em> in this package is one key-value pair of RocksDB.
 *
 * <p>This is the only package that stores data in RocksDB. It must not know tasks, jobs or
 * checkpoints. It produces snapshots, which are lists of files. Begin reading at {@link
 * io.cairn.storage.state.KeyedStateStore}.
 */
@NullMarked
package io.cairn.storage.state;

import org.jspecify.annotations.NullMarked;
