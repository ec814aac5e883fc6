/**
 * The values and exceptions that the state store shares with its users. They know nothing of
 * RocksDB.
 */
@NullMarked
package io.cairn.storage.state.value;

import org.jspecify.annotations.NullMarked;
