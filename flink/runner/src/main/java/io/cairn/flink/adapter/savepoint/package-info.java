/**
 * Starts a job on Cairn from a savepoint or a retained checkpoint of Flink. Flink restores both in
 * the same way, and the names here say "savepoint" for both. This package knows their formats, but
 * neither the job's plan nor its tasks. The package {@code export} writes Cairn's state as a Flink
 * savepoint.
 *
 * <p>Only keyed state has several formats, each with its reader: {@code KeyedStateFile} for a
 * canonical savepoint, and {@code RocksDbFiles}, {@code HeapStateFile} and {@code HeapTimersFile}
 * for what the backends write.
 *
 * <p>Begin reading at {@link io.cairn.flink.adapter.savepoint.FlinkSavepoint}.
 */
@NullMarked
package io.cairn.flink.adapter.savepoint;

import org.jspecify.annotations.NullMarked;
