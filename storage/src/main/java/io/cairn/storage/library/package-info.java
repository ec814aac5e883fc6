/**
 * Loads RocksDB's native library. This package does not know what is stored in RocksDB. Begin
 * reading at {@link io.cairn.storage.library.RocksLibrary}.
 */
@NullMarked
package io.cairn.storage.library;

import org.jspecify.annotations.NullMarked;
