/**
 * Reads and writes Parquet files with the Parquet library, without using Hadoop's configuration.
 *
 * <p>Begin reading at {@code ParquetFile} and {@code ParquetInput} for input, and at {@code
 * ParquetRows} and {@code ParquetOutput} for output.
 */
@Internal
@NullMarked
package io.cairn.formats.parquet;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
