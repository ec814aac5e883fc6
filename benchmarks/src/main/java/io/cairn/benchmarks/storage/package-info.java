/**
 * The benchmark suite {@code storage}, which measures local snapshots, uploads and restores. It
 * uses a real HDFS, and compares with Hadoop's own shell and with the raw disk.
 *
 * <p>Begin reading at {@link io.cairn.benchmarks.storage.StorageCommand}.
 */
@NullMarked
package io.cairn.benchmarks.storage;

import org.jspecify.annotations.NullMarked;
