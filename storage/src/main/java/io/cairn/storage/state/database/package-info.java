/**
 * One task's RocksDB database: its options, its column families, its memtables, and the files that
 * it has at a barrier. Begin with {@link io.cairn.storage.state.database.StateDatabase}.
 */
@NullMarked
package io.cairn.storage.state.database;

import org.jspecify.annotations.NullMarked;
