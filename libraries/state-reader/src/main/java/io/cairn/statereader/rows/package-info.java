/**
 * Reads the rows of a task's keyed state directly from the blob store. A <em>row</em> is one
 * key-value pair of RocksDB.
 *
 * <p>RocksDB's Java API reads only whole local files. This package therefore reads RocksDB's
 * manifest, its SST files and the snapshot's changelog itself, so that it fetches only the blocks
 * that it needs and uses no disk. It supports the options with which Cairn opens a database, and
 * refuses other files. {@code StoredRowsTest} compares it with RocksDB. It does not know what the
 * rows mean. Begin reading at {@link io.cairn.statereader.rows.StoredRows}.
 */
@NullMarked
package io.cairn.statereader.rows;

import org.jspecify.annotations.NullMarked;
