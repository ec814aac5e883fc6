/**
 * Holds the state of one task. Keyed values, lists, maps and timers are kept in RocksDB. Operator
 * state is kept in memory. A <em>row</em> in this package is one key-value pair of RocksDB.
 *
 * <p>Only this package and its subpackages store data in RocksDB. It produces snapshots, which are
 * lists of files. It must not depend on the code that runs tasks, manages jobs or coordinates
 * checkpoints. Begin reading at {@link io.cairn.storage.state.KeyedStateStore}.
 */
@NullMarked
package io.cairn.storage.state;

import org.jspecify.annotations.NullMarked;
