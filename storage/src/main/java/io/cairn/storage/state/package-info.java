/**
 * Holds the state of one task. Keyed values, lists, maps and timers are kept in RocksDB. Operator
 * state is kept in memory. A <em>row</em> in this package is one key-value pair of RocksDB.
 *
 * <p>Only this package and its subpackages store data in RocksDB. It produces snapshots, which are
 * lists of files. It must not depend on the code that runs tasks, manages jobs or coordinates
 * checkpoints. Begin reading at {@link io.cairn.storage.state.KeyedStateStore}.
 *
 * <p>The subpackages build on each other in this order: {@code value}, {@code rows}, {@code
 * compaction}, {@code schema}, {@code database}, {@code changelog}, {@code keyed}, {@code operator}
 * and {@code rescale}.
 *
 * <p>A snapshot either flushes RocksDB, or adds the recent writes to an earlier flush. {@link
 * io.cairn.storage.state.changelog.Changelog} explains when and how. A snapshot is finished in the
 * background, so whatever changes RocksDB's files other than by a write must first wait for it,
 * with {@code WritePressure.awaitCollection}. {@code StoreModelTest}, in the module state-reader,
 * holds all layers together against a plain model.
 *
 * <p>A call into RocksDB costs more than all other work for a record. Changes therefore wait in
 * these layers, which a snapshot flushes from the top down. {@code ObjectCache} and {@code
 * KeyGroupQueue} belong to the runner of Flink jobs.
 *
 * <pre>
 *   Cairn's API           Flink: copies       Flink: objects    Flink: timers
 *        |                      |              ObjectCache      KeyGroupQueue
 *        |                      |                   |                 |
 *   StateFamily                 +------------- RowTable --------------+
 *   absent rows: WrittenSpans                  absent rows: KeyFilter
 *        |                                     small maps: PrefixCache
 *        +-------------- RowCache ------------------+
 *                           |       rows as bytes, one cache for each state
 *                      WriteBuffer  sorted batches
 *                           |
 *                        RocksDB    memtables and block cache
 * </pre>
 */
@NullMarked
package io.cairn.storage.state;

import org.jspecify.annotations.NullMarked;
